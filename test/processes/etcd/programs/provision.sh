#!/bin/sh
# Provisions and backs up an etcd cluster. Usage: provision.sh ENDPOINTS BACKUP_FILE
set -eu
export ETCDCTL_API=3 ETCDCTL_COMMAND_TIMEOUT=60s ETCDCTL_DIAL_TIMEOUT=60s
ctl() { etcdctl --endpoints "$endpoints" "$@"; }
root() { ctl --user root:rootpw "$@"; }
app() { ctl --user app:apppw "$@"; }
denied() { "$@" 2>&1 | grep -o 'permission denied' | head -n 1 | grep .; }
endpoints=$1

ctl user add root:rootpw
echo apppw | ctl user add app --interactive=false
ctl role add admin
ctl role grant-permission admin readwrite /app/ --prefix
ctl role grant-permission admin read /flag
ctl user grant-role app admin
ctl auth enable 2>/dev/null

root put /flag on
root put /flags secret
for n in 1 2; do app put "/app/$n" "value $n"; done
head -c 1200000 /dev/zero | tr '\0' x | app put /app/large
app get /flag
denied app get /flags
denied app put /flag off
denied app user list
root role get admin
root user get root

etcdctl --endpoints "${endpoints%%,*}" --user root:rootpw snapshot save "$2" 2>/dev/null
echo "hashes: $(root endpoint hashkv | cut -d, -f2 | sort -u | wc -l)"

status=$(root endpoint status)
next=$(echo "$status" | awk -F', ' '$5 == "false" { print $2; exit }')
if [ -n "$next" ]; then
  root move-leader "$next" >/dev/null
  root endpoint status | awk -F', ' -v id="$next" '$2 == id { print "moved: " $5 }'
fi
