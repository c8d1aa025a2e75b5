### an entry point with defaults and a configuration
cat >app.conf <<E
host=db
port=5432
E
: "${APP_NAME:=web}"
while IFS='=' read -r key value; do
  case $key in
    host) host=$value ;;
    port) port=$value ;;
    ''|\#*) ;;
  esac
done <app.conf
echo "$APP_NAME connects to $host:$port"
### an entry point that checks its arguments
entry() {
  if [ "${1#-}" != "$1" ] || [ $# -eq 0 ]; then
    set -- server "$@"
  fi
  echo "$@"
}
entry; entry -p 80; entry sh -c 'a b'
### an entry point that needs a variable
set -eu
echo "starting ${MODE:-plain}"
: "${DB_HOST:?set DB_HOST}"
echo not here
### writes a page from a template
name=World items='a b c'
{
  echo '<ul>'
  for item in $items; do printf '  <li>%s</li>\n' "$item"; done
  echo '</ul>'
} >index.html
cat index.html; echo "Hello, $name"
### waits until a file exists
(sleep 0.2; echo ready >ready) &
tries=0
until [ -f ready ]; do
  tries=$((tries+1))
  sleep 0.1
done
cat ready; [ $tries -ge 1 ] && echo waited; wait
### retries a command that fails at first
attempt=0
run() { attempt=$((attempt+1)); [ $attempt -ge 3 ]; }
for i in 1 2 3 4 5; do
  if run; then echo "attempt $i worked"; break; fi
  echo "attempt $i failed"
done
### counts words without tools
text='one two three two one two'
count() { n=0; for w in $text; do [ "$w" = "$1" ] && n=$((n+1)); done; echo "$1 $n"; }
for w in one two three; do count $w; done
### prints a table
printf '%-8s %5s\n' NAME COUNT
while read -r name count; do printf '%-8s %5d\n' "$name" "$count"; done <<E
web 3
database 12
E
### sorts numbers
set -- 5 3 9 1 4
sorted=
while [ $# -gt 0 ]; do
  min=$1
  for n; do [ "$n" -lt "$min" ] && min=$n; done
  sorted="$sorted $min" rest= found=
  for n; do if [ "$n" = "$min" ] && [ -z "$found" ]; then found=1; else rest="$rest $n"; fi; done
  set -- $rest
done
echo $sorted
### finds prime numbers
n=2
while [ $n -lt 30 ]; do
  d=2 prime=1
  while [ $((d*d)) -le $n ]; do
    if [ $((n%d)) -eq 0 ]; then prime=0; break; fi
    d=$((d+1))
  done
  [ $prime = 1 ] && printf '%s ' $n
  n=$((n+1))
done
echo
### splits a path and a list
path=/usr/local/lib/file.tar.gz
echo "${path##*/} ${path%/*} ${path##*.} ${path%%.*}"
IFS=,; set -- $(echo a,b,,c); echo "$# $1$2[$3]$4"; echo "$*"
### reverses words and text
set -- one two three; out=
for w; do out="$w${out:+ }$out"; done; echo "$out"
s=stressed r=
while [ -n "$s" ]; do r=${s%"${s#?}"}$r; s=${s#?}; done; echo $r
### a menu with case and functions
menu() { case $1 in start) echo starting;; stop|halt) echo stopping;; status) return 3;; *) echo "usage: $0 start|stop" >&2; return 64;; esac; }
for c in start halt status other; do menu $c; echo $?; done
### a lock with noclobber
lock() { (set -C; echo $1 >lock) 2>/dev/null; }
lock a && echo first; lock b || echo "held by $(cat lock)"; >lock2; set -C; true >|lock2; echo $?
### a logger with levels
log() { level=$1; shift; printf '[%s] %s\n' "$level" "$*"; }
log INFO started "with  two"; log WARN 'a  b' >&2; log ERROR
### collects errors of several commands
failures=0
check() { "$@" >/dev/null 2>&1 || { failures=$((failures+1)); echo "failed: $*"; }; }
check true; check false; check cat nofile; check test 1 -eq 2; echo $failures
### a producer and a consumer
produce() { i=0; while [ $i -lt 5 ]; do echo "item $i"; i=$((i+1)); done; }
consume() { while read -r _ n; do [ $((n%2)) = 0 ] && echo "even $n"; done; }
produce | consume
### parses options by hand
parse() {
  verbose=0 file=
  while [ $# -gt 0 ]; do
    case $1 in
      -v|--verbose) verbose=$((verbose+1)) ;;
      -f) file=$2; shift ;;
      --file=*) file=${1#*=} ;;
      --) shift; break ;;
      -*) echo "unknown $1"; return 1 ;;
      *) break ;;
    esac
    shift
  done
  echo "verbose=$verbose file=$file rest=$*"
}
parse -v -f a x y; parse --file=b -v --verbose -- -z; parse -q; echo $?
### a probe that checks a file's content
echo ok >health; probe() { [ "$(cat health 2>/dev/null)" = ok ]; }
probe && echo healthy; echo broken >health; probe || echo unhealthy; probe; echo $?
### a script that starts workers
worker() { sleep 0.$1; echo "worker $1"; return $1; }
pids=
for n in 1 2 3; do worker $n & pids="$pids $!"; done
for pid in $pids; do wait $pid; echo "exit $?"; done
### cleans up at the end
cleanup() { echo "removing work"; }
trap cleanup EXIT
echo data >work; cat work
exit 4
### stops after a signal
stop() { echo stopping; running=0; }
trap stop TERM
running=1
(sleep 0.2; kill $$) &
while [ $running = 1 ]; do sleep 0.1; done
echo stopped
### computes with fixed decimals
cents() { printf '%d.%02d\n' $(($1/100)) $(($1%100)); }
total=0; for price in 199 1250 5; do total=$((total+price)); done; cents $total
### generates a sequence of names
i=0; while [ $i -lt 3 ]; do eval "name_$i=pod-$i"; i=$((i+1)); done
i=0; while [ $i -lt 3 ]; do eval "echo \$name_$i"; i=$((i+1)); done
### compares versions
newer() { IFS=.; set -- $1 0 0 $2 0 0; [ $1 -gt $4 ] || { [ $1 -eq $4 ] && [ $2 -gt $5 ]; }; }
if newer 1.34.0 1.9.2; then echo newer; else echo older; fi
### converts text to upper case
upper() { s=$1 o=; while [ -n "$s" ]; do c=${s%"${s#?}"}; s=${s#?}; case $c in a) c=A;; b) c=B;; c) c=C;; esac; o=$o$c; done; echo "$o"; }
upper abcd; upper 'a b'
### a script in a ConfigMap
mkdir scripts; cat >scripts/run.sh <<'E'
#!/bin/sh
set -e
echo "args: $*"
[ "$1" = fail ] && exit 7
echo done
E
chmod 755 scripts/run.sh; ./scripts/run.sh a b; scripts/run.sh fail; echo $?; sh scripts/run.sh c
