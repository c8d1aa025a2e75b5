### grep with Perl expressions
printf 'a1 b22\nfoo=bar\nv1.2.3\n' > f; grep -P '\d+' f; grep -oP '\d+' f; grep -oP '(?<=foo=)\w+' f; grep -oP 'foo=\K.*' f; grep -oP '\w+(?==)' f; grep -cP '^\S+$' f; grep -oP 'v\d+\.\d+' f; grep -iP 'FOO' f
### grep with negative lookahead
printf 'foo bar\nfoo baz\nbar\n' > f; grep -P 'foo (?!bar)' f; grep -P '^(?!foo)' f; grep -P '(?<!o) ba' f; echo $?
### grep with non-greedy parts
printf '<a><b>\n"x" "y"\n' > f; grep -oP '<.+?>' f; grep -oP '"\K[^"]+(?=")' f
### grep of missing files and folders
grep x y; echo $?; mkdir d; echo x > d/f; grep x d; echo $?; grep -r x d; grep -rn x .; grep; echo $?; grep -s x y; echo $?
### grep with a bad pattern
echo a | grep '['; echo $?; echo a | grep -E '(a'; echo $?; echo a | grep 'a\{1'; echo $?; echo a | grep -P '(a'; echo $?
### grep with an unknown option
grep --nope x; echo $?; grep -Q x; echo $?
### grep with context and colour
seq 9 > f; grep -A1 -B1 5 f; grep -C1 5 f; grep -n 5 f; grep --color=always 5 f; grep -2 5 f; grep -m1 . f
### grep of binary files
printf 'a\0b\n' > f; grep a f; grep -a a f | od -c | head -n 1; grep -c a f
### grep -o with fixed words
echo 'ab ab AB' | grep -oF ab; echo 'ab ab AB' | grep -oi ab; echo 'foo foobar' | grep -ow foo; echo 'a.b' | grep -F .
### grep lists files
echo x > a; echo y > b; grep -l x a b; grep -L x a b; grep -c x a b; grep -h x a b; grep -H x a; grep -rl x . ; grep --include='a*' -r x .; grep --exclude=a -r x .
### egrep and fgrep warn
echo a | egrep 'a|b'; echo a | fgrep a
### diff in the normal format
seq 5 > a; printf '1\n2\nx\n4\n5\n6\n' > b; diff a b; echo $?; diff a a; echo $?; diff b a
### diff in the unified format
seq 5 > a; printf '1\n2\nx\n4\n5\n6\n' > b; touch -d '2024-01-02 03:04:05.125' a b; diff -u a b; diff -U1 a b | tail -n +3
### diff side by side
seq 5 > a; printf '1\n2\nx\n4\n5\n6\n' > b; diff -y a b; diff -y -W 40 a b; diff -y --suppress-common-lines a b
### diff in the context format
seq 5 > a; printf '1\n2\nx\n4\n5\n6\n' > b; touch -d '2024-01-02 03:04:05' a b; diff -c a b
### diff with one deletion
seq 3 > a; printf '1\n3\n' > b; diff a b; diff b a; printf '1' > c; diff a c
### diff of missing files and folders
diff x y; echo $?; touch x; diff x; echo $?; mkdir d e; echo 1 > d/f; echo 2 > e/f; touch d/g; diff d e; echo $?; diff -r d e; diff -rq d e; diff -q d/f e/f; diff -s x x
### diff ignores spaces and case
printf 'a b\nC\n' > a; printf 'a  b\nc\n' > b; diff -w a b; diff -i a b; diff -iw a b; echo $?; diff -b a b
### sort by version and size
printf 'v1.10\nv1.9\nv1.2\n' | sort -V; printf '1G\n2K\n3M\n100\n' | sort -h; printf '1G\n2K\n3M\n' | sort -hr; printf 'b 2\na 10\n' | sort -k2 -n; printf 'b 2\na 10\n' | sort -k2n
### sort of missing files and bad options
sort x; echo $?; sort --nope; echo $?; printf 'b\na\n' | sort -c; echo $?; printf 'a\na\n' | sort -cu; echo $?
### sort with keys of characters
printf 'ab3\nab1\nac2\n' | sort -k1.3; printf 'x:3\ny:1\n' | sort -t: -k2; printf 'a\nB\nc\n' | sort -f; printf '3\n1\n2\n' | sort -o f; cat f; printf 'a 1\nb 1\na 2\n' | sort -u -k1,1
### uniq counts
printf 'a\na\nb\n' | uniq -c; printf 'a\na\nb\n' | uniq -d; printf 'a\na\nb\n' | uniq -u; uniq x; echo $?; printf 'a\nA\n' | uniq -i; printf 'a\na\nb\n' | uniq -D
### wc counts
printf 'a b\nc\n' > f; wc f; wc -l f; wc f f; wc < f; printf 'a b\n' | wc; printf 'a b\n' | wc -lw; wc x; echo $?; mkdir d; wc d; wc -l < f; wc -L f
### cut without a list
echo a:b | cut -d: -f2; cut; echo $?; echo a:b | cut -d: ; echo $?; echo a:b | cut -f; echo $?; echo abc | cut -c 2-; echo a:b:c | cut -d: -f1,3 --output-delimiter=,; echo a:b:c | cut -d: --complement -f2; echo a | cut -d: -f 0; echo $?; echo a | cut -d ab -f1
### tr fails
echo a | tr; echo $?; echo a | tr a; echo $?; echo abc | tr a-c A-C; echo aab | tr -s a; echo abc | tr -d b; echo abc | tr -cd ab; echo; echo hi | tr '[:lower:]' '[:upper:]'; echo a | tr a b c; echo $?
### head and tail count
seq 20 | head -3; seq 20 | tail -2; seq 20 | head -n -18; seq 20 | tail -n +19; seq 5 > f; head -n 1 f f; tail -qn1 f f; seq 3 | head -c 3; head -n x f; echo $?; tail -n x f; echo $?; seq 3 | tail -c 2; head -c 1K f | wc -c
### sed edits in place
printf 'a\nb\n' > f; sed -i.bak s/a/x/ f; cat f f.bak; sed -i 's/b/y/' f; cat f; sed -E 's/(x)/[\1]/' f; sed -n 1p f; sed 's/x/X/I;$d' f; sed x; echo $?
### sed fails
sed s/a/b/ x; echo $?; echo a | sed 's/a'; echo $?; echo a | sed 'k'; echo $?; echo a | sed -e 'y/a/bc/'; echo $?; echo a | sed 's/a/b/q'; echo $?
### sed with GNU's extensions
printf 'hello world\n' | sed 's/\w\+/\u&/g'; printf 'a\nb\nc\n' | sed '2q'; printf 'a\nb\nc\n' | sed -n '$='; printf 'a\nb\n' | sed '1~2d'; printf 'a\n' | sed 'a after'; printf 'a\n' | sed '1i before'; printf 'a,b\n' | sed 's/,/\n/'; printf 'a\nb\n' | sed -z 's/\n/,/g'; echo; echo ab | sed 's/\(a\)\(b\)/\2\1/'; echo abc | sed 's/./\U&/2'
### nl numbers lines
printf 'a\n\nb\n' | nl; printf 'a\n\nb\n' | nl -ba; printf 'a\n' | nl -w2 -s' '; printf 'a\nb\n' | nl -v5 -i5; nl x; echo $?
### fold and fmt
echo 'hello wide world' | fold -w 7; echo 'hello wide world' | fold -s -w 7; fold -w x; echo $?
### paste joins lines
seq 3 > a; seq 4 6 > b; paste a b; paste -d, a b; paste -s a; seq 4 | paste - -; paste -sd+ a; paste x; echo $?
### comm compares sorted files
printf 'a\nb\n' > a; printf 'b\nc\n' > b; comm a b; comm -12 a b; comm -3 a b; comm a; echo $?; comm a x; echo $?; printf 'b\na\n' > c; comm c b; echo $?
### join joins lines
printf '1 a\n2 b\n' > a; printf '1 x\n3 y\n' > b; join a b; join -a1 a b; join -v2 a b; join -o 1.2,2.2 a b; printf 'a:1\n' > c; printf 'b:1\n' > d; join -t: -1 2 -2 2 c d; join a; echo $?; join -a1 -a2 -e- -o 0,1.2,2.2 a b
### tac and rev
seq 3 | tac; tac x; echo $?; echo abc | rev
### shuf chooses
seq 3 | shuf | sort; shuf -i 1-3 | sort; shuf -n 1 -e a; shuf -i 3-1; echo $?; shuf -i 1-5 -n 2 | wc -l
### seq counts
seq 3; seq -s, 3; seq -w 8 10; seq 1 2 5; seq 5 -2 1; seq 0.5 2; seq -f '%03g' 2; seq; echo $?; seq x; echo $?; seq 1 0 2>&1; seq 1 0 5; echo $?; seq 1 2 3 4; echo $?; seq -s ' ' 3
### numfmt converts
numfmt --to=iec 2048; numfmt --to=si 1500; numfmt --from=iec 2K; numfmt --to=iec-i --suffix=B 1048576; echo '1024 x' | numfmt --to=iec; numfmt --from=si 1M; numfmt x; echo $?; echo 'a 5000' | numfmt --field=2 --to=si; numfmt --to=iec 999; numfmt --grouping 1000000; numfmt --to=iec 1500000
### expr and factor
expr 1 + 2; expr a : 'a\(.*\)'; echo $?; expr; echo $?; expr 1 / 0; echo $?; expr 1 +; echo $?; factor 12; expr length hello; expr 5 '>' 3; expr substr hello 2 3; expr a + 1; echo $?
### base64 wraps
printf hello | base64; head -c 60 /dev/zero | base64; head -c 60 /dev/zero | base64 -w0; echo; echo aGVsbG8= | base64 -d; echo; echo '!!' | base64 -d; echo $?; base64 x; echo $?; printf hello | base64 --decode; echo $?
### od and hexdump
printf 'abc\n' | od -c; printf 'abc\n' | od -An -tx1; printf 'abc\n' | od
### xargs runs commands
printf 'a b\nc\n' | xargs; printf 'a b\nc\n' | xargs -n1 echo x; printf 'a\nb\n' | xargs -I{} echo '<{}>'; printf '3\n1\n' | xargs -P2 -n1 echo | sort; echo a | xargs nope; echo $?; echo a | xargs false; echo $?; printf 'a\0b' | xargs -0 -n1; true | xargs -r echo x; true | xargs echo x; seq 4 | xargs -n2; printf 'a\n' | xargs -t echo
### expand tabs
printf 'a\tb\n' | expand; printf 'a\tb\n' | expand -t 4; printf '        a\n' | unexpand | cat -A
### awk of Debian
echo 'a b c' | awk '{print $2}'; echo a:b | awk -F: '{print $NF}'; seq 3 | awk '{s+=$1} END {print s}'; awk 'BEGIN{printf "%05.2f\n", 3.14159}'; echo 'a b' | awk '{$1="x"; print}'; awk 'BEGIN{print length("abc"), toupper("a"), substr("hello",2,3)}'; awk '{print}' x; echo $?; awk 'BEGIN{print substr("hello", 0, 2); print index("abc","c")}'
### column does not exist in the essential packages
printf 'x y\n' | tr ' ' '\n'
