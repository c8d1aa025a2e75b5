### cat shows special bytes and numbers lines
printf 'a\t\001\177\200\237\240\377\n\n\n\nb' > f
cat -v f; echo
cat -t f; echo
cat -e f; echo
cat -T f | od -c; cat -E f | od -c; cat -s f f | od -c
cat -b f f | cut -c1-8
cat -nu f - </dev/null | cut -c1-8
### cut picks bytes and fields
printf 'a:b:c:d\nplain\n:x\n' > f
cut -d: -f3,1 f; cut -d: -f2- -s f; cut -d: -f-2 f
echo | cut -s -f1
cut -c1-2,2-3,5 f; cut -b3- f
cut -d: -f2 --complement f; cut -c1,3- --complement f; cut -c2-3,3-4 --complement f
cut -d: -f1,3-4 --output-delimiter=+ f
cut f; echo $?
{ cut -c1 -f1 f; } 2>/dev/null; echo $?
{ cut -c1 -d: f; } 2>/dev/null; echo $?
{ cut -c1 -s f; } 2>/dev/null; echo $?
{ cut -fx f; } 2>/dev/null; echo $?
cut -f0 f; echo $?
cut -c0-1 f; echo $?
cut -d ab -f1 f; echo $?
### head and tail count lines and bytes
printf '1\n2\n3\n4' > f; echo x > g; mkdir d
head -n -1 f; head -n -0 f; echo; head -n -9 f; head -c -2 f; head -c -99 f; head -n 0 f
head -1 f g; head -qn1 f g; head -vn1 - < f
tail -n +3 f; echo; tail -n +0 g; tail -c +5 f; echo; tail -c 0 f; tail -n 0 f; tail -c 2 f; echo
tail -n1 f g; tail -qn1 f g; tail -vn1 < g
seq 30000 > long; tail -n +29999 long; tail -c +168880 long; head -c 70000 long | wc -c; head -c 1k long | wc -c
head -c 1kB long | wc -c; tail -c 1K long | wc -c
tail none; echo $?
head d; echo $?
tail d; echo $?
head -n x f; echo $?
tail -n x f; echo $?
### wc counts words and widths
printf 'a b\tc\n\001 \177 d\re\fff\vg\n' > f; printf 1234567890 > g; mkdir d
wc f g; wc -L f g; wc -m f; wc -l < f; cat f | wc; wc -lw f; cat f | wc -lc - g
wc < f
wc d; echo $?
wc none g; echo $?
### sort compares by type
s() { list=$1; shift; echo $list | tr ' ' '\n' | sort "$@" | xargs; }
s '10 9 -1 x 1.5 0' -n; s '1e2 20 x -5 0x10' -g; s 'mar JAN x feb' -M
s '1G 2K 999 3M 1k' -h
s 'a10 a9 a1.2 a1.10 b a a1' -V
s 'b A a B' -f; s 'b A a B' -fs; s 'b A a B' -fu; s '.b a -c' -d; s 'b a c' -r; s '2a 1b 2b 1a' -nr
s '2b 1b 2a 1a' -nsr
s 'b:1 a:1 c:2' -u -t: -k2,2
s 'a:2:x b:1:y c:1:x' -t: -k2,2 -k3r; s 'a:2 b:10' -t: -k2n; s 'xb ya' -k1.2; s 'ab aa' -s -k1,1.1; s 'b:1 a' -t: -k2,2
printf 'a  z\nb y\n' | sort -k2; printf 'a  z\nb y\n' | sort -k2b; printf ' b\na\n' | sort -b
printf 'b\0a\0' | sort -z | od -c
printf 'b\na\n' > f; sort -o f f; cat f; sort -c f
printf 'a\na\n' | sort -c
printf 'a\na\n' | sort -cu; echo $?
printf 'a\nc\nb\n' | sort -c; echo $?
printf 'b\na\n' | sort -C; echo $?
{ sort -k0 f; } 2>/dev/null; echo $?
{ sort -k1x f; } 2>/dev/null; echo $?
{ sort -t ab f; } 2>/dev/null; echo $?
{ sort -nM f; } 2>/dev/null; echo $?
sort none; echo $?
{ sort -o none/a f; } 2>/dev/null; echo $?
### uniq, comm and join compare lines
printf '1 a\n2 a\n3 A\n4 bx\n5 by\n' > f
uniq -f1 -c f; uniq -f1 -i -d f; uniq -s2 -u f; uniq -s2 -w1 f
printf 'a\na\nb\n' | uniq -D
uniq -f1 f out; cat out
uniq f none/a; echo $?
uniq none; echo $?
printf 'a\nb\nd\n' > a; printf 'b\nc\nd\ne\n' > b; comm a b; comm -1 a b; comm -2 b a; comm -13 a b
printf 'b\nb\na\n' > unsorted; comm unsorted a; echo $?
comm a; echo $?
printf '1 a\n2 b\n2 c\n4 d\n' > l; printf '2 x\n2 y\n3 z\n' > r
join l r; join -a1 -a2 l r; join -v1 l r; join -v2 l r
join -a1 -a2 -e - -o 0,1.2,2.2,2.1 l r
printf 'a:1:b\nc:2:d\n' > l; printf 'x:y:2\n' > r; join -t: -1 2 -2 3 l r; join -t: -1 2 -2 3 -o 1.1,1.2,1.3,2.1 l r
echo 'x a' > l; echo 'y A' > r; join -j 2 l r; join -i -j 2 l r
join -1 0 l r; echo $?
join l r r; echo $?
join l; echo $?
### cmp finds the first or all differences
printf 'ab\ncd' > a; printf 'ab\ncx' > b; printf 'ab\nc' > short; : > empty
cmp a b; echo $?
cmp -l a b; echo $?
cmp -s a b; echo $?
cmp -n 4 a b
cmp -n 5 a b; echo $?
cmp a short; echo $?
cmp short a; echo $?
cmp -s a short; echo $?
cmp empty a; echo $?
cmp a - < a
printf 'xxcd' > c; cmp a c 3 2
cmp a none; echo $?
### diff compares files in each format
seq 20 > a; sed '2d; 9s/$/x/; 17a new' a > b; printf '1\n2' > c; printf '1\n2\n' > d; : > empty; touch -d @0 a b c d empty
diff a b; echo $?
diff -u a b; echo $?
diff -U 0 a b; echo $?
diff -U 4 -L old -L new a b | grep '^[-+@]'
diff -u c d; echo $?
diff -u empty d; echo $?
diff d empty; echo $?
diff -c a b; echo $?
diff -C 1 b a; echo $?
diff -y -W 30 a b; echo $?
diff -y --suppress-common-lines a b; echo $?
diff -y -W 20 d d
echo 0123456789012345 > long; diff -y -W 21 long d; echo $?
diff -q a b; echo $?
diff -s d - < d
printf 'a b\n\nC\n' > e; printf 'a  b \nc\n' > f; printf 'ab\nc\n' > g
diff -biB e f
diff -qbB e f; echo $?
diff -qbiB e g; echo $?
diff -wiB e g
printf 'a\0b\n' > x; printf 'a\0c\n' > y; diff x y; echo $?
diff x x
diff -a x y | od -c
diff a none; echo $?
diff none other; echo $?
diff -N -L old -L new -u none d; echo $?
diff a; echo $?
### diff compares folders
mkdir -p a/sub b/sub; echo 1 > a/f; echo 2 > b/f; echo 1 > a/only; echo 1 > b/other; echo 1 > a/sub/g; echo 2 > b/sub/g; echo 1 > f
diff a b; echo $?
diff -rq a b; echo $?
diff -r a b; echo $?
diff -rN a b; echo $?
diff f b; echo $?
diff b f; echo $?
diff a f
### tr translates, deletes and squeezes
echo abcd | tr a-c X-Y; echo 'a-b\' | tr 'a\\-' 123; echo aabb | tr -s a; echo aabb | tr -s ab x; echo abcc | tr -ds a c
echo 'a1 b' | tr -cd '[:alpha:]\n'; echo 'a1' | tr -C 'a\n' x; echo ab | tr '[=a=]' x; echo 'a b' | tr '\040' '\t'; echo aq | tr '\q' x
echo 'a\' | tr 'a\' xy 2>/dev/null
tr </dev/null; echo $?
tr a </dev/null; echo $?
tr -ds a </dev/null; echo $?
tr -d a b </dev/null; echo $?
tr a b c </dev/null; echo $?
### small tools reshape lines
printf 'a\tb\n\tc\td' | expand -t 4; echo; printf '\ta\tb\n' | expand -i
printf '         a       b\n' | unexpand | od -c; printf '    a   b\n' | unexpand -t 4 | od -c; printf '  \t a      b\n' | unexpand -a | od -c
echo 'aaa bbb cc' | fold -w 5; echo 'aaa bbb cc' | fold -sw 5; echo abcdef | fold -w 3; printf 'a\tb\n' | fold -w 8; printf 'a\tb\n' | fold -bw 2
printf 'ab\bcd\n' | fold -w 3 | od -c; printf 'abc\rde\n' | fold -w 3 | od -c
printf 'a\n\nb\n' | nl -ba -v 5 -i 2 -w 2 -s :; printf 'a\n\nb\n' | nl
seq 4 | paste - -; seq 4 | paste -sd ',\t'; seq 2 > f; paste -d '+-' f - - < f | head -1
printf 'ab\ncd' | rev; echo; printf 'a\nb' | tac
printf 'abcd\0abc\0\tlonger' > g; strings g; strings -n 3 -t x g; strings -fo g
printf 'a\r\nb\n' > h
printf 'a\nb\n' > h
od -c h
echo a | tee i j; echo b | tee -a i; cat i j
echo a | tee none/a i; echo $?
yes a b | head -2; yes | head -1
### shuf keeps all lines
seq 5 | shuf | sort | xargs; shuf -i 3-5 | sort | xargs; shuf -i 3-3; shuf -e a b | sort | xargs; shuf -n 2 -i 1-9 | wc -l
printf 'a\0' | shuf -z | od -c; shuf -e a -o f; cat f; shuf f
shuf -e a -o none/a; echo $?
shuf -i 5-1; echo $?
shuf -i x; echo $?
{ shuf f f; } 2>/dev/null; echo $?
### envsubst replaces all variables, or the named ones
export A=1 B=2; printf '$A ${B} $C $ ${A $1\n$A' | envsubst; echo
echo '$A ${B}' | envsubst '${A}'; envsubst -v '$A x ${B}'
envsubst -v; echo $?
envsubst a b; echo $?
### checksums are printed and checked
echo a > a; echo b > b; mkdir d; seq 300 > long
md5sum a - < b; sha1sum long; sha256sum long; cksum a long; cksum < b
md5sum a b > sums; md5sum -c sums
echo c > b; md5sum -c sums; echo $?
echo c > a; md5sum -c sums; echo $?
md5sum --status -c sums; echo $?
md5sum -c none; echo $?
{ : | md5sum -c; } 2>/dev/null; echo $?
sha1sum none a; echo $?
sha256sum d; echo $?
cksum none a; echo $?
### base64 wraps and decodes
for text in '' a ab abc; do printf "$text" | base64; done
seq 30 | base64; seq 5 | base64 -w 4; seq 5 | base64 -w 0; echo
echo 'AZaz09+/' | base64 -d | od -An -tx1
echo YQ==YQ== | base64 -d; echo " $?"
echo YWJjYQ | base64 -d; echo " $?"
echo 'YW Jj' | base64 -d; echo " $?"
seq 5000 | base64 | base64 -d | cksum
echo Y | base64 -d; echo $?
echo 'YWJj*' | base64 -d; echo $?
echo 'YW*Jj' | base64 -di
base64 none; echo $?
### od, hexdump and xxd print each type
printf 'Az \t\n\0\177\200\377123456789abcdefgh' > f; yes 1234567 | head -c 64 > same
od f; od -c f; od -a f; od -b -A d f; od -A x -t x2 -j 2 -N 6 f
od -t d4 f; od -t u8 f; od -t o4 -w8 f; od -t xS f
od -tx1 same; od -v -An -w32 -tx8 same
{ od -t x3 f; } 2>/dev/null; echo $?
{ od -t f2 f; } 2>/dev/null; echo $?
{ od -t q f; } 2>/dev/null; echo $?
{ od -A q f; } 2>/dev/null; echo $?
od none; echo $?
xxd f; xxd -p f; xxd -g 1 -c 4 -l 6 f; xxd -g 0 -s 16 f; xxd -o 16 -l 2 f
xxd f | xxd -r | cmp - f; xxd -p f | xxd -r -p | cmp - f
### grep searches folders
mkdir -p d/sub; echo hit > d/a.c; echo hit > d/b.h; echo hit > d/sub/c.c; ln -s a.c d/link; echo miss > e
grep -r hit d | sort; grep -rh hit d/sub; grep -rc hit d/sub/; grep -R hit d | wc -l
grep -r --include '*.c' hit d | sort; grep -r --exclude '*.c' hit d; grep -rl --exclude-dir sub hit d | sort
grep -L hit e d/a.c; grep -c hit e d/a.c; grep -Hn hit - < d/a.c
grep -q hit none d/a.c
grep -s hit none d/a.c; echo $?
grep hit d; echo $?
grep -s hit d; echo $?
grep -rq hit d
### grep prints context, parts and colours
seq 12 > f
grep -n -A1 -e '^1$' -e 3 -e 7 f; grep -B2 -e 3 -e 6 f
grep -1 5 f f
grep -m 1 -C 1 '[23]' f; grep -m 2 1 f; grep -m 0 1 f; echo $?
echo 'ab abc b_ b' | grep -ow 'a*b'; echo 'a.c abc' | grep -Fc -w a.c; echo Ab | grep -Fix aB; echo abab | grep -Fw ab; echo $?
echo 'a.c abc a.c' | grep -Fo a.c
echo 'xabyab' | grep --color=always ab; grep --color=always -Hn -A1 5 f; echo xaby | grep --color=always -o ab; echo ab | grep --color=auto a
printf 'a\0b\n' > binary; grep a binary; grep -a a binary | od -c; grep -c a binary
printf 'a\nb\0c\0' | grep -z a | od -c
{ grep -A x 1 f; } 2>/dev/null; echo $?
grep '\(' f; echo $?
{ grep '[a' f; } 2>/dev/null; echo $?
grep -f none f; echo $?
grep; echo $?
### grep -P looks ahead and behind
p() { echo 'key=one, Key=two2 (x) monkey=3' | grep -oP "$@" | xargs; }
p '(?<=key=)\w+'; p -i 'key=\K\w+'; p '\w+(?==)'; p '(?<!mon)key=.'; p '\w+=(?!o)'; p -w 'key'; p '\d*'; p '(?<=[(])\w(?=\))'; p '(?<=(k|K)ey=)t\K.'
printf 'ab\na\nb\n' > f; grep -P '^(?=.*a)(?!.*b)' f; grep -P '^(?!.*a)' f; grep -xP 'a|b' f
grep -P '(a' f; echo $?
### sed lists, appends and writes
printf 'a\tb\\\001\351\n' | sed -n l
printf '%070d\n%069d\n' 0 0 | sed -n l
printf 'a\nb\n' > f; sed -n 'w out' f; cat out; sed '1r out' f; sed 's/a/x/w changed' f; cat changed
sed -i.bak 's/a/x/' f; cat f f.bak
sed -s -n '$p' f f.bak
sed -n '$=' f f.bak
sed '1Q' f
sed -z 's/\n/,/' f
sed -n '0~2p' f
sed -E 's/(x)/\U\1y\Ez/; s/b/\u&/' f; sed -n F f; sed 'z' f
sed 2q5 f; echo $?
sed p none f; echo $?
sed -i p none; echo $?
### awk has the statements of C
awk 'BEGIN { do { if (++i == 2) continue; if (i == 4) break; print i } while (i < 9); do print "once"; while (0) }'
awk 'function f() { do { return 1 } while (1) } BEGIN { print f(); for (;;) break; a[1]; a[2]; for (k in a) { n++; break }; print n }'
awk 'function f(a) { for (k in a) return k } BEGIN { b["x"]; print f(b); b["y"]; for (k in b) continue; print length(b) }'
seq 3 | awk '{ do { if ($1 == 2) next } while (0); print }'
awk 'BEGIN { printf "[%5.2d] [%.0d] [%#o] [%#x] [%X] [%c] [%c] [%+d] [% d] [%05s] [%-4d] [%06.1f] [%i]\n", 1, 0, 8, 255, 255, 65, "xy", 1, 1, "a", 1, -1.25, -0.5 }'
awk 'BEGIN { print 0.1 + 0.2, 1e6, 1e-5, 100000.5, 1234567.5; OFMT = "%.2f"; print 3.14159; CONVFMT = "%.1f"; x = 3.14159 ""; print x }'
awk 'BEGIN { srand(5); print srand(); x = rand(); print (x >= 0 && x < 1) }'
### xargs groups its arguments
seq 5 | xargs -n 2; seq 5 | xargs -s 11 echo; printf 'a b\0\0c' | xargs -0 printf '[%s]'; echo
echo "'a b' \"c d\" e\\ f" | xargs printf '[%s]'; echo
printf ' a b\n\nc\n' | xargs -I % echo '<%>' %; echo a | xargs -i echo {}{}
echo a b end c | xargs -E end; echo a | xargs -t echo; : | xargs echo empty; : | xargs -r echo never; : | xargs -0 echo empty
echo a > f; echo input | xargs -a f sh -c 'cat; echo $0'; echo a | xargs sh -c 'cat; echo $0'
seq 2 | xargs -P 2 -n 1 sh -c 'sleep 0.$((3 - $0)); echo $0'
seq 2 | xargs -n 1 sh -c 'echo $0; exit 1'; echo $?
seq 2 | xargs -n 1 sh -c 'echo $0; exit 255'; echo $?
{ seq 2 | xargs -n 1 sh -c 'echo $0; kill $$'; } 2>/dev/null; echo $?
echo a | xargs no-program; echo $?
echo a | xargs ./f; echo $?
{ echo "'a" | xargs; } 2>/dev/null; echo $?
{ echo '"a' | xargs; } 2>/dev/null; echo $?
{ xargs -a none; } 2>/dev/null; echo $?
### env, which, nice and timeout run other programs
env -i A=1 B=2; env - A=1; env -i -0 A=1 | od -c; A=1 B=2 env -u A | grep '^[AB]='
A=1 printenv A none; echo $?
env no-program; echo $?
touch f; env ./f; echo $?
mkdir a b; touch a/p b/p a/plain; chmod +x a/p b/p; w=$(command -v which); PATH=a:b $w p; PATH=a:b $w -a p; which a/p
PATH=a $w plain p; echo $?
which ./a; echo $?
which; echo $?
nice echo a; nice no-program; echo $?
nohup; echo $?
setsid echo a
timeout 5 sh -c 'exit 3'; echo $?
timeout 0.1 sleep 2; echo $?
{ timeout --preserve-status 0.1 sleep 2; } 2>/dev/null; echo $?
timeout -s KILL 0.1 sleep 2; echo $?
timeout -s NONE 1 true; echo $?
timeout x true; echo $?
timeout 1; echo $?
timeout 1 no-program; echo $?
timeout 1 ./f; echo $?
sleep x; echo $?
sleep; echo $?
### date formats each field
d() { date -d "@$1" "+$2"; }
d 1709210096 '%a %A %b %B %c|%C %d %D %e %F %g %G %h %H %I %j %k %l %m %M %p %P %r %R %s %S %T %u %U %V %w %W %x %X %y %Y %z %Z %%%t%n'
for day in 1104537600 1230508800 1609632000 1672531200 1704067200 1704585600; do d $day '%F %a %u %U %V %W %G %g %j'; done
d 0 '%I %l %p %P'; d 43200 '%I %l %p %P'; d 3600 '%-d %_d %-H %_m %-e %^a %4d %-M'
d 1.5 '%N %3N %:z'
date -d @0; date -R -d @0; date -I -d @0; date -Iseconds -d @0; date -Im -d @0; date -Ihours -d @0
date --rfc-3339=ns -d @0; date --rfc-3339=seconds -d @0
touch -d @86400 f; date -r f +%F
date -r none; echo $?
{ date -Ix; } 2>/dev/null; echo $?
date never; echo $?
### date reads many forms
d() { date -d "$1" '+%F %T'; }
d '2024-02-29'; d '2024-2-9 3:04'; d '2024-12-31 23:59:59'
d '2024-02-29T01:02:03Z'
date -d 1:02 +%T; date -d 23:59:58 +%T
d 2024-13-01; echo $?
d 2024-00-01; echo $?
d 2024-01-00; echo $?
d 2024-01-32; echo $?
d '2024-01-01 24:00'; echo $?
d '2024-01-01 00:60'; echo $?
d never; echo $?
d 2023-02-29; echo $?
d 2/3/2024; d 2/3/68; d 2/3/69; d '3 Feb 2024'; d 'February 3, 2024 4pm'; d 20240203; d '20240203 0405'; d @-1
d '2024-02-03 12:30 am'
d '2024-02-03 12:30pm'
d '2024-02-03 04:05:06 +0130'
d '2024-02-03 04:05 -2'
for step in '+1 month' '1 year ago' '-2 days' 'next week' 'last month' 'fortnight' '3 hours ago' '90 min' '5 seconds' tomorrow yesterday today; do d "2024-01-31 $step"; done
date -d monday '+%a %T'; date -d 'next fri' '+%a %T'; date -d '' +%T
for day in mon tue wed thu fri sat sun; do echo $(( ($(date -d "next $day" +%s) - $(date -d "last $day" +%s)) / 86400 )); done | sort -n | xargs
echo $(( $(date -d 'tomorrow 00:00' +%s) - $(date -d 'today 00:00' +%s) ))
### seq, expr and factor compute
seq 3 -1 1
seq -w 8 10
seq -s , 0 0.1 0.3
seq 2 1
seq 1.50 2.5
seq 1 -1 2
seq -f %03g 2; seq -s, -- -1 -1 -3
seq x; echo $?
seq 1 2 3 4; echo $?
seq 1 0 2; echo $?
seq; echo $?
for operator in '<' '<=' = '!=' '>=' '>'; do echo $(expr 9 "$operator" 10) $(expr 9 "$operator" 9) $(expr b "$operator" a) $(expr 9 "$operator" 10x); done
expr 0 \| b; expr a \| b; expr a \& b; expr '' \& b; expr \( 1 + 2 \) \* 3 - 7 / 2 % 2
expr length abc; expr index abc cb; expr substr abcd 2 2; expr match abc 'a.'; expr abc : 'a\(.\)'; expr abc : b; expr abc : 'b\(c\)'; echo $?
expr substr abc 0 1; expr substr abc 1 0; expr substr abc x 1; expr substr abc 1 x; echo $?
expr 00; echo $?
expr 1 / 0; echo $?
expr 1 % 0; echo $?
expr a + 1; echo $?
expr 1 + a; echo $?
expr 1 +; echo $?
{ expr 1 2; } 2>/dev/null; echo $?
{ expr \( 1; } 2>/dev/null; echo $?
expr; echo $?
factor 0 1 2 9 12 97 1001 600851475143; printf '4 6\n25\n' | factor
{ factor x; } 2>/dev/null; echo $?
### numfmt converts sizes
numfmt --from=si 1K 1.5M 7; numfmt --from=iec 1K; numfmt --from=iec-i 2Ki; numfmt --from=auto 1K 1Ki
numfmt --to=si -- 999 1000 1001 9949 15001 2000000 -1500; numfmt --to=iec 1023 1024; numfmt --to=iec-i 1 2048
numfmt --to=si --round=down 1999; numfmt --to=si --round=nearest 1949 1951; numfmt --to=si --round=towards-zero 19999
numfmt --to=si --suffix=B --padding=7 1000; numfmt --padding=-5 1 | od -c; numfmt 1.5
printf 'name size\na 2000\n' | numfmt --header --field=2 --to=si -d ' '; printf 'h\nh\n1000,2000,3000\n' | numfmt --header=2 -d, --field=1,3 --to=si
echo 1000,2000 | numfmt -d, --field=- --to=si; echo '1000 2000' | numfmt --to=si
numfmt 1K; echo $?
numfmt x; echo $?
numfmt --from=si 1X; echo $?
### dc works on a stack
d() { echo "$1" | dc; }
d '1 2 + p 3 * p 4 - p 2 / p 2 3 ^ p 7 4 % p _1.5 p'; d '3k 1 3 / p K p 2 v p'; d '1 2 r f c z p 5 d z p'
d '16o 255 p 16i FF p'; d '7 2 ~ f'; d '4 13 497 | p'; d '[a[b]c] P 1 p # 2 p'
d '1 sa 2 sa la p 3 Sa La p La p'
d '[2 *] sm 4 lm x p 5 x p'
for test in '<' '>' = '!<' '!>' '!='; do d "[[y]P]sa 1 2 ${test}a [.]P 2 2 ${test}a [.]P 3 2 ${test}a"; echo; done
printf '[1\n2]x + p\n' | dc; echo '3 p' > f; dc f; dc -e '1 p' -f f; dc -e '2 p' < f
### bc runs programs
b() { echo "$1" | bc $2; }
b 'scale = 3; 1 / 3; 1.5 * 1.25; 7 % 2; 2 ^ -2; 1.5 ^ 2; sqrt(2); -0.5; 0.00; 1.10 + 0; 2 ^ 3 ^ 2; length(12.30); scale(12.30); length(0.001)'
b 'sqrt(0); sqrt(1); sqrt(15); sqrt(0.25); 7.5 % 2; 1.25 * 1.5; 1.0 - 1'
b 'obase = 16; 255; -10.5; obase = 2; 0.75; obase = 17; 16; 300; obase = 100; 12345'
b 'ibase = 16; FF; A.8; ibase = 2; 101; A'
b '1 < 1; 1 <= 1; 1 > 1; 1 >= 1; 1 == 1; 1 != 1; 1 < 2; 2 > 1; 2 <= 1; 1 && 0; 1 && 2; 0 || 2; 0 || 0; !0; !2'
b 'a = 5; a++; ++a; a--; --a; a += 2; a; (a *= 2); last; b[1] = 3; b[1] + b[2]'
b 'for (i = 0; i < 5; i++) { if (i == 1) continue; if (i == 3) break; i }; while (i) i -= 1; for (;;) break; if (i) 1 else 2'
printf 'define f(n) {\n auto x\n x = n\n if (n < 2) return 1\n return (f(n - 1) * x)\n}\nx = 7; f(5); x\ndefine g() {\n return\n}\ng()\n' | bc
printf 'define f() {\n while (1) return 3\n}\nf()\n/* a\ncomment */ 1 + \\\n2 # more\n' | bc
printf '%s\n' 'print "a\tb\n"' | bc
printf '1\nquit\n2\n' | bc; printf 'a = 4\n' > f; echo a | bc -q f; echo quit > g; echo 1 | bc -q g
b 'scale = 10; s(1); s(-7); c(1); a(1); a(-0.1); a(5); e(1); e(-2); e(5); l(2); l(10); l(0.1)' -l
{ bc none </dev/null; } 2>/dev/null; echo $?
### perl runs short programs
perl -e 'print 1 + 2 * 3, " ", 7 - 2 - 1, " ", 7 / 2, " ", 7 % 4, " ", 2 ** 10, "\n"'
perl -le 'print "a" . "b" x 3; print 2 * (1 + 2);; print "x" x 0, "\t|\""'
perl -w -l -e "print 'it\\'s'"; perl -E 'say 1.5; sleep 0; print 2'
perl -Mbignum=bpi -wle 'print bpi(30); print bpi(1); print bpi(5)'
perl -e 'print 1; exit 259; print 2'; echo $?
perl -e 'exit'
perl none.pl; echo $?
perl -v | grep -o 'This is perl 5'
### GNU tools name what is missing
cp a; echo $?
mv; echo $?
chmod; echo $?
chown a; echo $?
basename; echo $?
tar; echo $?
uname x; echo $?
ls --version | head -1; sed --version | head -1; grep --version | head -1
{ cat --number=1 --nope; } 2>/dev/null; echo $?
head --lines; echo $?
head -n; echo $?
seq 3 | head --li 1; seq 3 | head - -n1; echo a > -n; cat -- -n
