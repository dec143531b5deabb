import { randomUUID } from 'node:crypto';

/** How long after its last use Redis keeps a key that records which writes have run. */
const REMEMBER_SECONDS = 600;
const WRITES_PER_KEY = 65_536;
let series = { name: '', used: WRITES_PER_KEY };

/**
 * Returns a key name and a bit offset that identify one write. `SCRIPT` sets that bit to detect a
 * repetition of the write.
 */
export function nextWriteId(): [name: string, bit: string] {
  if (series.used === WRITES_PER_KEY) series = { name: `writes:${randomUUID()}`, used: 0 };
  series.used += 1;
  return [series.name, String(series.used - 1)];
}

/**
 * A Lua script that checks the fencing tokens and then runs the Redis commands. Bit ARGV[2] of the
 * key ARGV[1] is set once this write has run, because a proxy may repeat it. ARGV[3] is empty, or
 * replaces the result of INFO if the script may not run that. If it starts with "earlier", it does
 * so only if no token is missing. ARGV[4] is 0 if the write must not store a new token. ARGV[5] is
 * the number of tokens, which follow as "TOKEN HOLDER". The first KEYS store their locks' highest
 * tokens. The remaining ARGV items are the commands, each preceded by its number of items. The
 * reply is an array that starts with a status. For speed, a single command's scalar reply is
 * returned without the array if no stored token changed. Each write sends the script, so its
 * comments and indentation are removed.
 */
export const SCRIPT: string = `
local locks, status, memory, missing, refusal = tonumber(ARGV[5]), 'held', ARGV[3], false, nil
for lock = 1, locks do
  local grant, stored = ARGV[5 + lock], redis.call('GET', KEYS[lock])
  if stored ~= grant then
    status, missing = 'raised', missing or not stored
    local maximum = tonumber(string.match(stored or '0 -', '^(%d+) .') or '')
    if not maximum or maximum >= tonumber(string.match(grant, '^%d+')) then
      refusal = {'refused', stored, lock - 1}
      break
    end
  end
end
-- An evicted record would look like a new lock.
if locks > 0 and not refusal then
  if memory == '' or missing and memory:find('^earlier') then
    memory = redis.pcall('INFO', 'memory')
  end
  if type(memory) ~= 'string' then return {'no info'} end
  local policy = memory:match('maxmemory_policy:(%a+)', (memory:find('maxmemory_policy', 1, true)))
  if not policy then
    if missing then status = 'no policy' end
  elseif policy ~= 'noeviction' and policy ~= 'volatile' and not memory:find('maxmemory:0') then
    refusal = {'evicting'}
  end
end
if refusal then return redis.pcall('GETBIT', ARGV[1], ARGV[2]) == 1 and {'repeated'} or refusal end
-- Scripts do not roll back, so the tokens are stored after all checks and before the commands.
if status ~= 'held' then
  if ARGV[4] == '0' then return {'unraised'} end
  for lock = 1, locks do redis.call('SET', KEYS[lock], ARGV[5 + lock]) end
end
local at, done, replies, published = 6 + locks, 0, nil, false
-- An ACL may forbid these commands or this key. The write then runs without this check.
if ARGV[at] then
  local before = redis.pcall('SETBIT', ARGV[1], ARGV[2], 1)
  if before == 1 then return {'repeated'} end
  if before == 0 then redis.pcall('EXPIRE', ARGV[1], ${REMEMBER_SECONDS}) end
end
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
return replies or {status}`.replace(/^ *(--.*\n)?/gm, '');
