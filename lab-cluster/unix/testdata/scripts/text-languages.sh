### awk keeps arrays in the order of its hash table
awk 'BEGIN { for (i = 0; i < 12; i++) a["k" i]; a["\351"]; for (k in a) printf "%s ", k; print "" }' | od -c
for count in 488 489 2009; do awk -v n=$count 'BEGIN { for (i = 0; i < n; i++) a[i]; for (k in a) print k }' | md5sum; done
awk 'BEGIN { a[1, 2] = 3; print (1, 2) in a, (2, 1) in a; SUBSEP = ":"; a[4, 5]; print "4:5" in a; x = a["new"]; print length(a); delete a[4, 5]; print length(a); delete a; print length(a) }'
awk 'function fill(t) { put(t) } function put(u) { u["k"] = 1 } function set(v) { v = 2 } BEGIN { fill(a); x = 1; set(x); set(y); print a["k"], x, y + 0 }'
### awk compares numbers and texts
echo '10 9 abc 1e1 +10 .5 10x' | awk '{ print ($1 < $2), ($1 < $3), ($1 == $4), ($1 == $5), ($6 == 0.5), ($7 < 9), ($1 "" < $2), ($9 == 0), ($9 == "") }'
awk 'BEGIN { print (1 < 1), (1 <= 1), (1 > 1), (1 >= 1), (1 != 1), (2 > 1), (1 >= 2), (2 <= 1), ("a" < "a"), ("b" > "a"), ("a" == "a") }'
awk 'BEGIN { print !0, !1, !"", !"0", -"3x", +"4y", (1 && ""), (0 || "a"), (0 && x++), (1 || x++), x + 0 }'
awk 'BEGIN { print 1 " " 2 + 3, 1 -1, 1 !0, (1) (2), "a" length("bc") }'
### awk rebuilds a record when a field changes
echo 'a b c' | awk -v OFS=- '{ $2 = "x"; print; $5 = "e"; print NF, $0; NF = 2; print; NF = 3; print; $0 = "p q"; print $2, NF }'
echo '1 2 3' | awk '{ $3 = 10; NF = 2; NF = 3; print "[" $3 "]"; $1 = 0.1 + 0.2; print; $2 = "10"; print ($2 < 9); i = 1; print $++i, $--i, $(i + 1), $NF }'
printf 'a:b c\nd:e f\n' | awk '{ FS = ":"; print $1 }'
echo 'a,,b' | awk -F, '{ print NF }'; echo 'a12b3' | awk -F '[0-9]+' '{ print NF, $2 }'; echo 'a|b' | awk -F '|' '{ print $2 }'; printf 'a b\tc\n' | awk -F '\t' '{ print $2 }'
echo abxxc | awk -F 'x*' '{ print NF, $1 }'; echo | awk -F, '{ print NF }'
echo a | awk '{ print $-1 }'; echo $?
### awk splits its input into records
printf '\n\na b\nc\n\n\n\nd\n\n' | awk -v RS= '{ print NR, NF, "[" $0 "]" }'
printf 'a;b;' | awk -v RS=';' '{ print }'; printf 'a12b3c' | awk -v RS='[0-9]+' '{ print }'
(printf a1; sleep 0.1; printf 2b) | awk -v RS='[0-9]+' '{ print }'
seq 2 > a; seq 3 4 > b; awk '{ print FILENAME, FNR, NR, v }' v=1 a '' v=2 b
awk 'FNR == 1 { print; nextfile } { print "never" }' a b
awk 'BEGIN { ARGV[1] = "b"; print ARGC } { print }' a; echo in | awk '{ print v $0 }' v=1
awk 'BEGIN { print "only" }' none; awk 'END { print NR, $0 }' a
awk '{ print }' none; echo $?
seq 6 | awk '/2/,/3/ { print "a" $0 } $0 == 5, $0 == 5'
### awk reads and writes files and commands
seq 3 > f
awk 'BEGIN { while ((getline line < "f") > 0) n++; print n, line, NR; close("f"); getline < "f"; print $0, NF; print (getline < "none") }'
awk 'NR == 1 { getline; print $0, NR; getline x; print $0, x, NR; print getline }' f
awk 'BEGIN { "echo a b" | getline; print $2; "echo c" | getline x; print x; "echo 1 2" | getline $2; print }'
awk 'BEGIN { print "a" > "g"; print "b" > "g"; close("g"); print "c" >> "g"; printf "d\n" >> "g" }'; cat g; awk 'BEGIN { print "e" > "g" }'; cat g
awk 'BEGIN { print "b" | "sort"; print "a" | "sort"; close("sort"); print "after" }'
awk 'BEGIN { print "a" > "h"; fflush(); system("cat h"); print system("exit 3"); print "z" | "cat" }'
awk 'BEGIN { print "out" > "/dev/stdout"; print "error" > "/dev/stderr"; print (2 > 1), a[2 > 1] "x"; print("a", "b") }'
awk 'BEGIN { print 1 > "none/a" }'; echo $?
echo 'BEGIN { print f(1) }' > one; echo 'function f(a) { return a + 1 }' > two; awk -f one -f two
awk -f none; echo $?
A=5 awk -v 'x=a\tb' 'BEGIN { print ENVIRON["A"] + 1, x }'
### awk leaves rules and functions early
seq 3 | awk '$0 == 2 { exit 3 } { print } END { print "end" }'; echo $?
seq 3 | awk 'BEGIN { exit } { print } END { print NR; exit 258; print "never" } END { print "never" }'; echo $?
seq 3 | awk 'function skip() { next } $0 == 2 { skip() } { print }'
awk 'function stop() { exit 4 } BEGIN { stop(); print "never" }'; echo $?
awk 'function a() { return 1 } function b() { a() } function c() { return } BEGIN { print "[" b() c() "]" }'
awk 'function f(n) { return n } BEGIN { for (i = 0; i < 1200; i++) s += f(-1); print s }'
printf 'BEGIN {\n if (0)\n print 1\n\n else\n print 2; if (1) ; else print 3\n do\n i++\n\n while (i < 2)\n for (j = 0;\n j < 1;\n j++) print i,\n 1 &&\n 1 ||\n 0 \\\n + 1 # comment\n}\n' > p
### awk has functions for texts and numbers
awk 'BEGIN { s = "hello"; print substr(s, 2), substr(s, 2, 2), substr(s, 5, 9), "[" substr(s, 6) substr(s, 2, 0) substr(s, 2, -1) "]", index(s, "l"), index(s, "x"), toupper(s), tolower("A1") }'
awk 'BEGIN { print match("abbc", /b+/), RSTART, RLENGTH; print match("a", "x"), RSTART, RLENGTH }'
awk 'BEGIN { a[9]; print split("a:b", a, ":"), a[2], 9 in a; print split(" a  b ", a), split("a.b", a, "."), split("a1b", a, /[0-9]/), split("", a) }'
echo abab | awk '{ print sub(/a/, "[&]"), $0; print gsub(/b/, "\\&"), $0; print sub(/x/, "y"); s = "ab"; print gsub(/x*/, "-", s), s; gsub(/a/, "", $1); print }'
echo abab | awk '{ print gensub(/(a)(b)/, "\\2\\1", "g"), gensub(/a/, "x", 2), gensub(/a/, "x", 3), gensub(/a/, "x", 1, "aa") }'
awk 'BEGIN { srand(7); print rand(), rand(); srand(0); print rand(); print mktime("2024 02"), mktime("2024 02 29 01 02 03") }'
awk 'BEGIN { print "a\101\t\"\\"; print ("a/b" ~ /a\/b/), ("a\tb" ~ /a\tb/), ("a" !~ "b"), ("=" ~ /=/) }'
### awk rejects a wrong program
awk 'BEGIN { print 1 / 0 }'; echo $?
awk 'BEGIN { f() }'; echo $?
awk 'BEGIN { break }'; echo $?
awk 'BEGIN { while (0) ; continue }'; echo $?
awk 'BEGIN'; echo $?
awk 'BEGIN { print 1 '; echo $?
{ awk 'BEGIN { print "a }'; } 2>/dev/null; echo $?
{ awk '/a { }' </dev/null; } 2>/dev/null; echo $?
awk 'BEGIN { if 1 print }'; echo $?
awk 'BEGIN { do print 1; until (1) }'; echo $?
{ awk 'BEGIN { x = 1 ? 2 }'; } 2>/dev/null; echo $?
awk 'BEGIN { x = @ }'; echo $?
{ awk 'BEGIN { delete 1 }'; } 2>/dev/null; echo $?
awk 'BEGIN { sub(/a/) }'; echo $?
awk 'BEGIN { split("a") }'; echo $?
awk 'BEGIN { match("a") }'; echo $?
{ printf 'BEGIN {\n\n x = = 1 }' > p; awk -f p; } 2>/dev/null; echo $?
{ awk -v x 'BEGIN { }'; } 2>/dev/null; echo $?
### sed selects ranges
s() { seq 9 | sed -n "$@" | xargs; }
s 2,4p; s 4,2p; s 3,3p; s '8,$p'; s '/2/,+2p'; s '/2/,+0p'; s '/[27]/,/[38]/p'; s '/2/,/2/p'; s '2,7!p'; s '/[26]/,3p'
s '2d;2,4p'
s '\,5,p'
s '/4/,//p'
seq 4 | sed '2,3c new'; seq 3 | sed '2!c new'
### sed moves text between its spaces
seq 3 | sed -n '1h;2H;3{x;G;p}'; seq 3 | sed 'N;P;D'; seq 3 | sed 'n;d'; seq 3 | sed -n 'N;p'; seq 2 | sed '1h;2g'
seq 3 | sed -e '1a x' -e N; seq 2 | sed -n '$!n;p'; seq 2 | sed =; seq 3 | sed -n 2q; seq 3 | sed -e '2a x' -e 2q
echo aaa | sed ':l;s/a/b/;tl'; printf 'a\nb\n' | sed 's/a/x/;Tn;s/$/!/;:n'; printf 'a\nb\n' | sed 's/a/x/;1b;tq;s/$/?/;:q'; echo a | sed 's/a/b/;tx;:x;ty;s/$/!/;:y'
printf a | sed p | od -c; printf a | sed 'a x' | od -c; printf a > f; sed '' f f | od -c; echo b | sed 'r f' | od -c; echo b | sed 'r none'
printf '#n\np\n' > script
echo a | sed -f script
### sed substitutes
echo abab | sed 's/a/x/2; s/b/[&\&]/g'; echo abc | sed 's/x*/-/g'; echo abc | sed 's/b*/-/g'; echo aa | sed -n 's/a/b/3p'; echo Aa | sed -n 's/a/b/Ip'
echo a/b | sed 's/[/]/|/; s|\||\n|'
echo 'a]/' | sed 's/[]/]/x/g'
echo 'a]/' | sed 's/[^]/]/x/g'
echo abc | sed 'y/ab/\nx/'
echo a > f; echo b > g; chmod 640 f; chown 5:6 f; : > empty; sed -i '1s/$/!/' f empty g; cat f g; stat -c '%a %u %g' f; ls
sed -i p; echo $?
sed k </dev/null; echo $?
sed 1 </dev/null; echo $?
sed 1,p </dev/null; echo $?
sed s/a/b </dev/null; echo $?
sed s/a/b/x </dev/null; echo $?
sed /a </dev/null; echo $?
sed y/a/ </dev/null; echo $?
sed y/ab/c/ </dev/null
sed w </dev/null; echo $?
sed -f none </dev/null; echo $?
echo a | sed s//b/; echo $?
### regular expressions find the longest match
m() { echo "$3" | sed -n $1 "s/$2/<&>/p"; }
m -E 'a|ab|abc' abcd; m -E '(a|ab)(c|bcd)' abcd; m -E 'a?(ab)?' ab; m -E '(a*)*b' aab; m -E 'a+*' b; m -E 'a++' baa; m -E 'a*+b' b; m -E 'a{2,}*' aaa; m -E 'a?+' aa
m -E 'a{2}' aaa; m -E 'a{2,}' aaa; m -E 'a{1,2}' aaa; m -E 'ba{,1}' baa; m -E 'ba{0}' ba; m '' 'a\{2\}' aaa; m '' 'a{2}' 'a{2}'
m '' '*a' 'b*a'; m '' '^*' '*a'; m '' 'a^b$c' 'a^b$c'; m '' '\(^a$\)' a; m '' 'x\|^a$\|y' a; m '' 'a\+b\?' aab; m '' 'a+|(' 'a+|('
m '' '\<b' 'ab b'; m '' 'a\>' 'ab a'; m '' '\Bb' 'b ab'; m '' '\w\W\s\S' '_- x'; m '' '\(.\)\1' abb
m '' '[a-]*' a-b; m '' '[]a]*' ']ab'; m '' '[^]a]' ']ab'; m '' '[b-b]' ab; m '' '[[.a.][=b=]]*' abc; m '' '[[:upper:][:digit:]]\+' aZ9b
echo aZ | grep -io '[A][y-z]'; echo 'A[' | grep -io '[^a]'; echo '`{@[' | grep -ic '[a-z]'; echo $?
for pattern in 'a\' '\(a' 'a\)' '\1' 'a\{1' 'a\{x\}' 'a\{2,1\}' 'a\{32768\}' '[b-a]' '[a-c-e]' '[a-[:digit:]]' '[[:none:]]' '[[.ab.]]'; do echo a | grep "$pattern" 2>&1; echo $?; done
for pattern in 'a\' '\(a' 'a\)' '\1' 'a\{1' 'a\{x\}' 'a\{2,1\}' 'a\{1,32768\}' '[a-[:digit:]]' '[[:none:]]' '[[.ab.]]' '[a'; do expr a : "$pattern" 2>/dev/null; echo $?; done
echo 'a) a{x a{' | grep -Eo 'a\)|a\{x'; echo 'a)' | grep -Ec 'a)'; echo 'a{x' | grep -Ec 'a{x'
