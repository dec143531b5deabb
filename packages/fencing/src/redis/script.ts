import { createHash } from 'node:crypto';

/**
 * A Lua script that checks the fencing token and then runs the Redis commands. KEYS[1] stores the
 * lock's highest token. ARGV[1] is "TOKEN HOLDER", or empty for a write without a token. The
 * remaining ARGV items are the commands, each preceded by its number of items. The reply is an
 * array that starts with a status. For speed, a single command's scalar reply is returned without
 * the array if the stored token did not change.
 */
export const SCRIPT = `
local grant, status = ARGV[1], 'held'
local stored = grant ~= '' and redis.call('GET', KEYS[1])
if grant ~= '' and stored ~= grant then
  if stored then
    local maximum = tonumber(string.match(stored, '^(%d+) .') or '')
    if not maximum or maximum >= tonumber(string.match(grant, '^%d+')) then
      return {'refused', stored}
    end
  else
    -- An evicted record would look like a new lock.
    local memory = redis.call('INFO', 'memory')
    if memory:find('maxmemory_policy:allkeys') and not memory:find('maxmemory:0') then
      return {'evicting'}
    end
  end
  -- Scripts do not roll back, so the token is stored before the commands run.
  redis.call('SET', KEYS[1], grant)
  status = 'raised'
end
local at, done, replies, published = 2, 0, nil, false
while ARGV[at] do
  local last = at + ARGV[at]
  local reply = redis.pcall(unpack(ARGV, at + 1, last))
  local scalar = type(reply) ~= 'table' or reply.ok
  if not scalar and reply.err then
    -- The server gives these errors only before a script's first change to the data. Clients react
    -- to them, for example by reconnecting, so they are returned as errors.
    local code = string.match(reply.err, '^%u+')
    local isServerState =
      code == 'READONLY' or code == 'OOM' or code == 'MISCONF' or code == 'NOREPLICAS'
    if isServerState and not published then return reply end
    return {'failed', reply.err, done}
  end
  published = published or ARGV[at + 1] == 'PUBLISH'
  if scalar and done == 0 and last == #ARGV and status == 'held' then return reply end
  at, done, replies = last + 1, done + 1, replies or {status}
  replies[done + 1] = reply
end
return replies or {status}`;

export const SCRIPT_SHA: string = createHash('sha1').update(SCRIPT).digest('hex');
