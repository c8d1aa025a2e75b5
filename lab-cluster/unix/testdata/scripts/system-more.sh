### find tests with -o, -not and parentheses
mkdir -p a/b; echo > a/x.c; echo > a/y.h; echo > a/b/z.c; find a \( -name '*.c' -o -name '*.h' \) -print | sort; find a ! \( -name '*.c' -o -type d \); find a -name '*.c' ! -path '*/b/*'; find a -type f -a \( -name x.c -o -name z.c \) -exec basename {} \; | sort; find a -name x.c -o -name y.h | sort | xargs -n1 dirname
### find with wrong types and words
find . -type x; echo $?; find . -size x; echo $?; find . -mtime x; echo $?; find . -perm z; echo $?; find . -user nosuchuser; echo $?; find . '('; echo $?; find . ')'; echo $?; find . -maxdepth x; echo $?; find . -name a -o; echo $?
### find finishes before its folder is removed
mkdir -p a/b; echo > a/b/f; find a -depth -exec rm -r {} \; ; ls; mkdir -p c/d; find c -name d -exec rmdir {} \; 2>/dev/null; ls c
### xargs limits and quotes
seq 10 | xargs -n 4; seq 5 | xargs -n 2 echo x; printf 'a "b c" d\\ e\n' | xargs printf '[%s]\n'; printf "it's\n" | xargs echo; echo $?; seq 3 | xargs -I N echo N-N; seq 4 | xargs -P 2 -n 1 true; echo $?; printf 'a\n\nb\n' | xargs -I{} echo '<{}>'; seq 100 | xargs -s 60 | wc -l
### env and the PATH
PATH=/nowhere; ls; echo $?; PATH=/bin; mkdir b; printf '#!/bin/sh\necho mine\n' > b/ls; chmod +x b/ls; PATH=$PWD/b:/bin ls; env PATH=$PWD/b:/bin ls; which ls; PATH=b:/bin; ls; cd b; PATH=:/bin; ls
### interpreters of scripts
printf '#!/bin/cat\nhello\n' > a; chmod +x a; ./a; printf '#! /bin/sh -x\necho $0 $#\n' > b; chmod +x b; ./b 1 2; printf '#!/bin/sh\nexit 7\n' > c; chmod +x c; ./c; echo $?; printf '#!./c\n' > d; chmod +x d; ./d; echo $?; : > e; chmod +x e; ./e; echo $?; sh c; echo $?; printf 'echo $1' | sh -s x
### background jobs and their codes
(sleep 0.1; exit 4) & wait $!; echo $?; true & wait; echo $?; sleep 0.1 & p=$!; kill -0 $p; echo $?; wait $p; kill -0 $p 2>/dev/null; echo $?; (exit 3) & (exit 5) & wait %1; echo $?
### traps and signals
sh -c 'trap "echo bye; exit 3" TERM; kill $$; echo never'; echo $?; sh -c 'trap "" TERM; kill $$; echo alive'; sh -c 'trap "echo end" EXIT; exit 2'; echo $?; (trap 'echo usr' USR1; sh -c 'kill -USR1 $PPID'; echo after)
### timeout with durations
timeout 1m echo a; timeout 0 echo b; timeout 0.05 sh -c 'sleep 5; echo never'; echo $?; timeout -s INT 0.05 sleep 5; echo $?; timeout -k 1 0.05 sh -c 'trap "" TERM; sleep 0.2; echo stubborn'; echo $?
### pipes of many programs
seq 1000 | grep 7 | sed 's/7/x/' | sort -r | head -n 3; yes abc | head -c 10; echo; cat /dev/zero | head -c 100000 | wc -c; seq 100000 | tail -n 1; echo a | cat | cat | cat | tr a b; seq 20000 | (read a; read b; cat) | wc -l
### dates of other formats
date -u -d '1999-12-31 23:59:59' '+%a %d.%m.%y %I:%M %p'; date -u -d '2024-02-29' +%j; date -u -d @1e3; echo $?; date -u -d '12:34' +%H:%M; date -u -d '2020-13-01'; echo $?; date -u -d '2021-1-2 3:04' +%s; date -u +%Q; date -u -d @0 '+a%nb%tc'; date -u -d @-1 +%Y; date -u -d 2020.01.02-03:04 +%s; date nonsense 2>/dev/null; echo $?
### uptime, free and others have their usual form
free | head -n 1; free | wc -l; uptime | grep -c 'load average'; nproc | grep -c '^[0-9]'; df . | head -n 1 | cut -c1-10; ps | head -n 1 | cut -c1-5; id | grep -c 'uid=0(root) gid=0(root)'; sync; echo $?; clear | wc -c
