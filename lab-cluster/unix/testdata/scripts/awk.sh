### awk '{print $1+0}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk '{print $1+0}' aw

### awk 'BEGIN{for(i=1;i<=12;i++)a["k" i]=i; for(k in a) printf k " "}'
printf 'in one\nin two\n' | awk 'BEGIN{for(i=1;i<=12;i++)a["k" i]=i; for(k in a) printf k " "}'

### awk 'BEGIN{for(i=1;i<=130;i++)a[i]=i; for(k in a) printf k " "}'
printf 'in one\nin two\n' | awk 'BEGIN{for(i=1;i<=130;i++)a[i]=i; for(k in a) printf k " "}'

### awk 'BEGIN{for(i=1;i<=600;i++)a["x" i*7]=i; for(k in a) printf k " "}'
printf 'in one\nin two\n' | awk 'BEGIN{for(i=1;i<=600;i++)a["x" i*7]=i; for(k in a) printf k " "}'

### awk 'BEGIN{a["foo"];a["bar"];a["baz"];a["error"];a["warn"];for(k in a) printf k " "}'
printf 'in one\nin two\n' | awk 'BEGIN{a["foo"];a["bar"];a["baz"];a["error"];a["warn"];for(k in a) printf k " "}'

### awk 'BEGIN{print substr("hello",0,2), substr("hello",2), substr("hello",-1,3), substr("hello",1.5,2)}'
printf 'in one\nin two\n' | awk 'BEGIN{print substr("hello",0,2), substr("hello",2), substr("hello",-1,3), substr("hello",1.5,2)}'

### awk 'BEGIN{print 1/3, 1e6, 1e20, 100000000000, 0.1+0.2, 1e300*1e10, -1e300*1e10}'
printf 'in one\nin two\n' | awk 'BEGIN{print 1/3, 1e6, 1e20, 100000000000, 0.1+0.2, 1e300*1e10, -1e300*1e10}'

### awk 'BEGIN{printf "%d %s %c %c %5.2f|%-5s|%05d|%x|%o|%e|%g|%i\n", 3.9, 4.5, 65, "xyz", 3.14159, "ab", 42, 255, 8, 12345.678, 0.0001, -3}'
printf 'in one\nin two\n' | awk 'BEGIN{printf "%d %s %c %c %5.2f|%-5s|%05d|%x|%o|%e|%g|%i\n", 3.9, 4.5, 65, "xyz", 3.14159, "ab", 42, 255, 8, 12345.678, 0.0001, -3}'

### awk 'BEGIN{print 1/0}'
printf 'in one\nin two\n' | awk 'BEGIN{print 1/0}'

### awk 'BEGIN{print 5%0}'
printf 'in one\nin two\n' | awk 'BEGIN{print 5%0}'

### awk 'BEGIN{print -7%3, !1, !0, !"", !"a", 1==1.0, "a"<"b", "10"<"9", 10<9, 1 " " 2, 1+1 "x"}'
printf 'in one\nin two\n' | awk 'BEGIN{print -7%3, !1, !0, !"", !"a", 1==1.0, "a"<"b", "10"<"9", 10<9, 1 " " 2, 1+1 "x"}'

### awk '{print NF, $NF, NR, FNR, FILENAME}' aw g
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'foo\nX\n' > g
printf 'in one\nin two\n' | awk '{print NF, $NF, NR, FNR, FILENAME}' aw g

### awk 'BEGIN{$0="a b c"; $5="e"; print; print NF; NF=2; print; $1=""; print}'
printf 'in one\nin two\n' | awk 'BEGIN{$0="a b c"; $5="e"; print; print NF; NF=2; print; $1=""; print}'

### awk -F: '{print $2}' c
printf 'a:b:c\n1:2:3\nx\n' > c
printf 'in one\nin two\n' | awk -F: '{print $2}' c

### awk 'BEGIN{print toupper("abc") tolower("ABC") index("hello","l") length("abc")}'
printf 'in one\nin two\n' | awk 'BEGIN{print toupper("abc") tolower("ABC") index("hello","l") length("abc")}'

### awk 'BEGIN{s="aaa"; print gsub(/a/,"b&b",s), s; t="hello"; sub(/l+/,"[&]",t); print t; u="a.b.c"; gsub(".","x",u); print u; gsub(/\./,"\\&",t); print t}'
printf 'in one\nin two\n' | awk 'BEGIN{s="aaa"; print gsub(/a/,"b&b",s), s; t="hello"; sub(/l+/,"[&]",t); print t; u="a.b.c"; gsub(".","x",u); print u; gsub(/\./,"\\&",t); print t}'

### awk 'BEGIN{print match("foobar",/o+/), RSTART, RLENGTH; print match("x",/y/), RSTART, RLENGTH}'
printf 'in one\nin two\n' | awk 'BEGIN{print match("foobar",/o+/), RSTART, RLENGTH; print match("x",/y/), RSTART, RLENGTH}'

### awk 'BEGIN{n=split("a:b:c",x,":"); print n, x[1], x[3]; n=split("",x); print n, length(x); n=split(" a  b ",x); print n, x[1]; n=split("abc",x,""); print n,x[2]}'
printf 'in one\nin two\n' | awk 'BEGIN{n=split("a:b:c",x,":"); print n, x[1], x[3]; n=split("",x); print n, length(x); n=split(" a  b ",x); print n, x[1]; n=split("abc",x,""); print n,x[2]}'

### awk 'BEGIN{while(("echo a b; echo c" | getline l)>0) print "got " l; close("echo a b; echo c")}'
printf 'in one\nin two\n' | awk 'BEGIN{while(("echo a b; echo c" | getline l)>0) print "got " l; close("echo a b; echo c")}'

### awk 'BEGIN{print "b\na" | "sort"; close("sort"); print "done"}'
printf 'in one\nin two\n' | awk 'BEGIN{print "b\na" | "sort"; close("sort"); print "done"}'

### awk 'BEGIN{r=system("exit 3"); print r}'
printf 'in one\nin two\n' | awk 'BEGIN{r=system("exit 3"); print r}'

### awk 'BEGIN{exit 3} END{print "end"}'
printf 'in one\nin two\n' | awk 'BEGIN{exit 3} END{print "end"}'

### awk 'END{print NR, $0}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk 'END{print NR, $0}' aw

### awk 'BEGIN{getline; print "x" $0; getline x < "aw"; print x; print (getline y < "nofile")}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk 'BEGIN{getline; print "x" $0; getline x < "aw"; print x; print (getline y < "nofile")}' aw

### awk 'NR==1,NR==2{print "r" $0}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk 'NR==1,NR==2{print "r" $0}' aw

### awk /a/,/x/ aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk /a/,/x/ aw

### awk 'function f(a,b){a[1]=5; b=7; return b+1} BEGIN{print f(z), z[1], b}'
printf 'in one\nin two\n' | awk 'function f(a,b){a[1]=5; b=7; return b+1} BEGIN{print f(z), z[1], b}'

### awk 'BEGIN{print ARGC, ARGV[1]}' x y
printf 'in one\nin two\n' | awk 'BEGIN{print ARGC, ARGV[1]}' x y

### awk '{print v}' v=1 aw v=2 aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk '{print v}' v=1 aw v=2 aw

### awk -v v=a\tb 'BEGIN{print v}'
printf 'in one\nin two\n' | awk -v 'v=a\tb' 'BEGIN{print v}'

### awk 'BEGIN{RS=""}{print NR": "$1" "NF}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk 'BEGIN{RS=""}{print NR": "$1" "NF}' aw

### awk 'BEGIN{RS="[0-9]+"}{print NR": "$0}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk 'BEGIN{RS="[0-9]+"}{print NR": "$0}' aw

### awk 'BEGIN{RS=" "}{print NR": "$0}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk 'BEGIN{RS=" "}{print NR": "$0}' aw

### awk 'BEGIN{OFS="-";ORS="|\n"}{$1=$1;print;print $1,$2}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk 'BEGIN{OFS="-";ORS="|\n"}{$1=$1;print;print $1,$2}' aw

### awk 'BEGIN{print substr("x",1,0) "|"; print 010+0, "0x11"+0, 0x11; x["a"]=1; if ("a" in x) print "in"; delete x["a"]; print length(x); if (!("a" in x)) print "out"; x[1,2]=3; for(k in x){split(k,p,SUBSEP); print p[1] p[2]}; if ((1,2) in x) print "yes"}'
printf 'in one\nin two\n' | awk 'BEGIN{print substr("x",1,0) "|"; print 010+0, "0x11"+0, 0x11; x["a"]=1; if ("a" in x) print "in"; delete x["a"]; print length(x); if (!("a" in x)) print "out"; x[1,2]=3; for(k in x){split(k,p,SUBSEP); print p[1] p[2]}; if ((1,2) in x) print "yes"}'

### awk BEGIN{
printf 'in one\nin two\n' | awk 'BEGIN{'

### awk 'BEGIN{print 1 2 +}'
printf 'in one\nin two\n' | awk 'BEGIN{print 1 2 +}'

### awk BEGIN{foo(1)}
printf 'in one\nin two\n' | awk 'BEGIN{foo(1)}'

### awk 'BEGIN{print a b c; x = ; }'
printf 'in one\nin two\n' | awk 'BEGIN{print a b c; x = ; }'

### awk -f nofile
printf 'in one\nin two\n' | awk -f nofile

### awk 'BEGIN{printf "a" "b" "\n"; print("a","b") ; print ("a")("b")}'
printf 'in one\nin two\n' | awk 'BEGIN{printf "a" "b" "\n"; print("a","b") ; print ("a")("b")}'

### awk 'BEGIN{print -3 " " -4; print 1,2 > "/dev/stdout"}'
printf 'in one\nin two\n' | awk 'BEGIN{print -3 " " -4; print 1,2 > "/dev/stdout"}'

### awk 'BEGIN{i=5; print i++ + ++i, i--, i; x+=2; x*=3; x%=5; print x; a = b = 3; print a b}'
printf 'in one\nin two\n' | awk 'BEGIN{i=5; print i++ + ++i, i--, i; x+=2; x*=3; x%=5; print x; a = b = 3; print a b}'

### awk 'BEGIN{print length "x"; print length; $0="abc"; print length}'
printf 'in one\nin two\n' | awk 'BEGIN{print length "x"; print length; $0="abc"; print length}'

### awk 'BEGIN { if (1) print "a"; else print "b"; if (0) ; else print "c"; do { i++ } while (i<3); print i; for(;;) { if (i++ > 5) break; continue }; print i }'
printf 'in one\nin two\n' | awk 'BEGIN { if (1) print "a"; else print "b"; if (0) ; else print "c"; do { i++ } while (i<3); print i; for(;;) { if (i++ > 5) break; continue }; print i }'

### awk 'BEGIN{printf "%s %s\n", "a"}'
printf 'in one\nin two\n' | awk 'BEGIN{printf "%s %s\n", "a"}'

### awk 'BEGIN{printf "%d %d\n", "3x", "abc"}'
printf 'in one\nin two\n' | awk 'BEGIN{printf "%d %d\n", "3x", "abc"}'

### awk 'BEGIN{print substr("hello", 2, 100), index("abc",""), length(12345), 1e3, 123456789, 1234567.891, 0.000001, 1e-7, 3.0, "3.0"+0, 1000000*1000000}'
printf 'in one\nin two\n' | awk 'BEGIN{print substr("hello", 2, 100), index("abc",""), length(12345), 1e3, 123456789, 1234567.891, 0.000001, 1e-7, 3.0, "3.0"+0, 1000000*1000000}'

### awk 'BEGIN{print int(3.9), int(-3.9), int("4abc")}'
printf 'in one\nin two\n' | awk 'BEGIN{print int(3.9), int(-3.9), int("4abc")}'

### awk 'BEGIN{srand(1); a=rand(); srand(1); b=rand(); print (a==b), srand(5), srand(7)}'
printf 'in one\nin two\n' | awk 'BEGIN{srand(1); a=rand(); srand(1); b=rand(); print (a==b), srand(5), srand(7)}'

### awk 'BEGIN{srand(1);print rand(), rand(); srand(42); print rand()}'
printf 'in one\nin two\n' | awk 'BEGIN{srand(1);print rand(), rand(); srand(42); print rand()}'

### awk 'BEGIN{for(i=0;i<50;i++) s+=rand(); printf "%.12f\n", s}'
printf 'in one\nin two\n' | awk 'BEGIN{for(i=0;i<50;i++) s+=rand(); printf "%.12f\n", s}'

### awk 'BEGIN{print mktime("2020 01 02 03 04 05")}'
printf 'in one\nin two\n' | awk 'BEGIN{print mktime("2020 01 02 03 04 05")}'

### awk 'BEGIN{print and(12,10), or(12,10), xor(12,10), lshift(1,4), rshift(16,2)}'
printf 'in one\nin two\n' | awk 'BEGIN{print and(12,10), or(12,10), xor(12,10), lshift(1,4), rshift(16,2)}'

### awk 'BEGIN{print gensub(/a(.)/,"<\\1>","g","abac"), gensub(/a/,"x",2,"aaa")}'
printf 'in one\nin two\n' | awk 'BEGIN{print gensub(/a(.)/,"<\\1>","g","abac"), gensub(/a/,"x",2,"aaa")}'

### awk '{a[NR]=$0} END{for(i=NR;i>0;i--) print a[i]}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk '{a[NR]=$0} END{for(i=NR;i>0;i--) print a[i]}' aw

### awk '$1 ~ /^a/ {print "m"} $2 !~ "x" {print "n"}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk '$1 ~ /^a/ {print "m"} $2 !~ "x" {print "n"}' aw

### awk '$3 > 2' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk '$3 > 2' aw

### awk 'BEGIN{CONVFMT="%.2g"; a=3.14159; b=a ""; print b; OFMT="%.3f"; print a, a ""}'
printf 'in one\nin two\n' | awk 'BEGIN{CONVFMT="%.2g"; a=3.14159; b=a ""; print b; OFMT="%.3f"; print a, a ""}'

### awk 'BEGIN { print length(x); x[1]; print length(x) }'
printf 'in one\nin two\n' | awk 'BEGIN { print length(x); x[1]; print length(x) }'

### awk '/a/{next} {print} END{print "e"}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk '/a/{next} {print} END{print "e"}' aw

### awk '{ print $1, $2 > $1 ".tmp" }' g
printf 'foo\nX\n' > g
printf 'in one\nin two\n' | awk '{ print $1, $2 > $1 ".tmp" }' g
echo "exit $?"
cat * 2>/dev/null

### awk 'BEGIN{print index("foo","o") ; print "a\tb\\n\/\"" ; print "\x41\101["}'
printf 'in one\nin two\n' | awk 'BEGIN{print index("foo","o") ; print "a\tb\\n\/\"" ; print "\x41\101["}'

### awk 'BEGIN{print !x, x+0, x "", (x==0), (x=="")}'
printf 'in one\nin two\n' | awk 'BEGIN{print !x, x+0, x "", (x==0), (x=="")}'

### awk 'BEGIN { a["x"]=1; f(a); print a["x"] } function f(b) { b["x"]++ }'
printf 'in one\nin two\n' | awk 'BEGIN { a["x"]=1; f(a); print a["x"] } function f(b) { b["x"]++ }'

### awk 'BEGIN{print 1==1, 2<1; print (1,2) in a; print 1 in a}'
printf 'in one\nin two\n' | awk 'BEGIN{print 1==1, 2<1; print (1,2) in a; print 1 in a}'

### awk 'BEGIN{a="10"; b=9; print (a<b), ("10"<9), (a+0<b)}'
printf 'in one\nin two\n' | awk 'BEGIN{a="10"; b=9; print (a<b), ("10"<9), (a+0<b)}'

### awk '{print ($1<$2)}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk '{print ($1<$2)}' aw

### awk -F | '{print $2}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk -F '|' '{print $2}' aw

### awk -F \t '{print NF}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk -F '\t' '{print NF}' aw

### awk -Ft '{print NF}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk -Ft '{print NF}' aw

### awk -F ' +' '{print NF}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk -F ' +' '{print NF}' aw

### awk -F '' '{print NF}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk -F '' '{print NF}' aw

### awk -F, 'BEGIN{print FS}'
printf 'in one\nin two\n' | awk -F, 'BEGIN{print FS}'

### awk 'BEGIN{FS=","} {print NF; FS=" "}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk 'BEGIN{FS=","} {print NF; FS=" "}' aw

### awk 'BEGIN{printf("%s-%s\n", "a", "b"); printf("x\n") > "/dev/stderr"}'
printf 'in one\nin two\n' | awk 'BEGIN{printf("%s-%s\n", "a", "b"); printf("x\n") > "/dev/stderr"}'

### awk 'BEGIN{print toupper(substr("abc",1,1)) substr("abc",2); print "A" "B" > "/dev/null"; fflush(); print length("a" "b")}'
printf 'in one\nin two\n' | awk 'BEGIN{print toupper(substr("abc",1,1)) substr("abc",2); print "A" "B" > "/dev/null"; fflush(); print length("a" "b")}'

### awk 'BEGIN{print; print NR; x = 5 ; print x" "x; print x /2; print 6 /2/ 3; print /a/ ? "t" : "f"}'
printf 'in one\nin two\n' | awk 'BEGIN{print; print NR; x = 5 ; print x" "x; print x /2; print 6 /2/ 3; print /a/ ? "t" : "f"}'

### awk 'BEGIN{getline x; print x; nextfile}'
printf 'in one\nin two\n' | awk 'BEGIN{getline x; print x; nextfile}'

### awk '{nextfile} END{print NR}' aw aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk '{nextfile} END{print NR}' aw aw

### awk 'BEGIN{a[1];a[2]; delete a; print length(a)}'
printf 'in one\nin two\n' | awk 'BEGIN{a[1];a[2]; delete a; print length(a)}'

### awk 'BEGIN{if(!(3 in a)) print "no"; print 3 in a; $3="x"; print NF, $0; $(1+1)="y"; print $0}'
printf 'in one\nin two\n' | awk 'BEGIN{if(!(3 in a)) print "no"; print 3 in a; $3="x"; print NF, $0; $(1+1)="y"; print $0}'

### awk 'BEGIN{print $-1}'
printf 'in one\nin two\n' | awk 'BEGIN{print $-1}'

### awk 'BEGIN{s="x"; s=s s; print s; print 1 - 1, 1 -1, "a" -1, -1 " " -1; print 2 * 3 4; print 1 < 2 }'
printf 'in one\nin two\n' | awk 'BEGIN{s="x"; s=s s; print s; print 1 - 1, 1 -1, "a" -1, -1 " " -1; print 2 * 3 4; print 1 < 2 }'

### awk 1 nofile g
printf 'foo\nX\n' > g
printf 'in one\nin two\n' | awk 1 nofile g

### awk '{printf "%c%c\n", $1+60, "65"}' n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in one\nin two\n' | awk '{printf "%c%c\n", $1+60, "65"}' n

### awk 'BEGIN{print substr("hello",1.6,1.6), substr("hello",2.5)}'
printf 'in one\nin two\n' | awk 'BEGIN{print substr("hello",1.6,1.6), substr("hello",2.5)}'

### awk /(/
printf 'in one\nin two\n' | awk '/(/'

### awk 'BEGIN{print "a\.b\q"}'
printf 'in one\nin two\n' | awk 'BEGIN{print "a\.b\q"}'

### awk 'BEGIN{x[1]=1; print x}'
printf 'in one\nin two\n' | awk 'BEGIN{x[1]=1; print x}'

### awk 'BEGIN{print close("zz")}'
printf 'in one\nin two\n' | awk 'BEGIN{print close("zz")}'

### awk 'BEGIN{print > "/nodir/x"}'
printf 'in one\nin two\n' | awk 'BEGIN{print > "/nodir/x"}'

### awk BEGIN{break}
printf 'in one\nin two\n' | awk 'BEGIN{break}'

### awk 'function f(x){return x*2} BEGIN{print f(2) f(3)}'
printf 'in one\nin two\n' | awk 'function f(x){return x*2} BEGIN{print f(2) f(3)}'

### awk 'BEGIN { while (i<3) { i++; if (i==2) continue; print i } }'
printf 'in one\nin two\n' | awk 'BEGIN { while (i<3) { i++; if (i==2) continue; print i } }'

### awk 'END{print $1, NF}' g
printf 'foo\nX\n' > g
printf 'in one\nin two\n' | awk 'END{print $1, NF}' g

### awk 'BEGIN{printf "%s\n"}'
printf 'in one\nin two\n' | awk 'BEGIN{printf "%s\n"}'

### awk 'BEGIN{printf "%d%%\n", 50; printf "%5s|%-5s|%.2s\n", "ab", "cd", "efg"}'
printf 'in one\nin two\n' | awk 'BEGIN{printf "%d%%\n", 50; printf "%5s|%-5s|%.2s\n", "ab", "cd", "efg"}'

### awk '{print; getline; print "2:" $0}' n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in one\nin two\n' | awk '{print; getline; print "2:" $0}' n

### awk 'BEGIN { "echo 5" | getline; print $0+1, NR }'
printf 'in one\nin two\n' | awk 'BEGIN { "echo 5" | getline; print $0+1, NR }'

### awk 'BEGIN{print length(), NF; exit} END{print "e"}'
printf 'in one\nin two\n' | awk 'BEGIN{print length(), NF; exit} END{print "e"}'

### awk NR%2 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in one\nin two\n' | awk NR%2 n

### awk !a[$0]++ g g
printf 'foo\nX\n' > g
printf 'in one\nin two\n' | awk '!a[$0]++' g g

### awk 'BEGIN{a="x"; a=a 1; a = a+0; print a; print 1e-5, 100000 * 10, 0.1*3, 1e5*1.5, 17/4*4}'
printf 'in one\nin two\n' | awk 'BEGIN{a="x"; a=a 1; a = a+0; print a; print 1e-5, 100000 * 10, 0.1*3, 1e5*1.5, 17/4*4}'

### awk 'BEGIN{print toupper(x) "|" x}'
printf 'in one\nin two\n' | awk 'BEGIN{print toupper(x) "|" x}'

### awk 'BEGIN {print index("abc", "c") index("a","z"); print 5 " items"; print 1,2,3; print(1)(2)}'
printf 'in one\nin two\n' | awk 'BEGIN {print index("abc", "c") index("a","z"); print 5 " items"; print 1,2,3; print(1)(2)}'

### awk -v n=5 'BEGIN{print n*2}'
printf 'in one\nin two\n' | awk -v n=5 'BEGIN{print n*2}'

### awk -- '{print $1}' g
printf 'foo\nX\n' > g
printf 'in one\nin two\n' | awk -- '{print $1}' g

### awk 'BEGIN{$3="a"; print; print NF}'
printf 'in one\nin two\n' | awk 'BEGIN{$3="a"; print; print NF}'

### awk '{$2=""; print; print NF}' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk '{$2=""; print; print NF}' aw

### awk 'BEGIN { printf "a" ; printf "b\n" }'
printf 'in one\nin two\n' | awk 'BEGIN { printf "a" ; printf "b\n" }'

### awk 'BEGIN{print substr("hello", 3, -1) "|" substr("hello", 10) "|"}'
printf 'in one\nin two\n' | awk 'BEGIN{print substr("hello", 3, -1) "|" substr("hello", 10) "|"}'

### awk '{c[$1]++; s[$1]+=$4} END{for(k in c) print k, c[k], s[k]}' log
printf 'GET /a 200 12\nPOST /b 500 7\nGET /c 404 3\nGET /a 200 5\n' > log
printf 'in one\nin two\n' | awk '{c[$1]++; s[$1]+=$4} END{for(k in c) print k, c[k], s[k]}' log

### awk '$3>=400{print $2 ": " $3 > "/dev/stderr"; n++} END{exit n}' log
printf 'GET /a 200 12\nPOST /b 500 7\nGET /c 404 3\nGET /a 200 5\n' > log
printf 'in one\nin two\n' | awk '$3>=400{print $2 ": " $3 > "/dev/stderr"; n++} END{exit n}' log

### awk '{sum+=$4} END{printf "avg %.2f of %d\n", sum/NR, NR}' log
printf 'GET /a 200 12\nPOST /b 500 7\nGET /c 404 3\nGET /a 200 5\n' > log
printf 'in one\nin two\n' | awk '{sum+=$4} END{printf "avg %.2f of %d\n", sum/NR, NR}' log

### awk '{print $2 | "sort -u"}' log
printf 'GET /a 200 12\nPOST /b 500 7\nGET /c 404 3\nGET /a 200 5\n' > log
printf 'in one\nin two\n' | awk '{print $2 | "sort -u"}' log

### awk '{gsub(/[0-9]+/,"<&>"); print}' log
printf 'GET /a 200 12\nPOST /b 500 7\nGET /c 404 3\nGET /a 200 5\n' > log
printf 'in one\nin two\n' | awk '{gsub(/[0-9]+/,"<&>"); print}' log

### awk '$1=="GET" && $3==200 {print $2; next} {print "other"}' log
printf 'GET /a 200 12\nPOST /b 500 7\nGET /c 404 3\nGET /a 200 5\n' > log
printf 'in one\nin two\n' | awk '$1=="GET" && $3==200 {print $2; next} {print "other"}' log

### awk {$3="X"}1 OFS=, log
printf 'GET /a 200 12\nPOST /b 500 7\nGET /c 404 3\nGET /a 200 5\n' > log
printf 'in one\nin two\n' | awk '{$3="X"}1' OFS=, log

### awk 'BEGIN{while((getline line < "log") > 0) n++; print n}'
printf 'in one\nin two\n' | awk 'BEGIN{while((getline line < "log") > 0) n++; print n}'

### awk '{print length($0), length}' log
printf 'GET /a 200 12\nPOST /b 500 7\nGET /c 404 3\nGET /a 200 5\n' > log
printf 'in one\nin two\n' | awk '{print length($0), length}' log

### awk 'BEGIN{x["a"];x["b"]; for(k in x) delete x[k]; print length(x)}'
printf 'in one\nin two\n' | awk 'BEGIN{x["a"];x["b"]; for(k in x) delete x[k]; print length(x)}'

### awk 'BEGIN { printf "%s %s %s\n", "a", "b" }'
printf 'in one\nin two\n' | awk 'BEGIN { printf "%s %s %s\n", "a", "b" }'

### awk '/200/{a=1} a{print} /404/{exit}' log
printf 'GET /a 200 12\nPOST /b 500 7\nGET /c 404 3\nGET /a 200 5\n' > log
printf 'in one\nin two\n' | awk '/200/{a=1} a{print} /404/{exit}' log

### awk '{print $(NF-1)}' log
printf 'GET /a 200 12\nPOST /b 500 7\nGET /c 404 3\nGET /a 200 5\n' > log
printf 'in one\nin two\n' | awk '{print $(NF-1)}' log

### awk '{ $0=tolower($0); print $1 }' log
printf 'GET /a 200 12\nPOST /b 500 7\nGET /c 404 3\nGET /a 200 5\n' > log
printf 'in one\nin two\n' | awk '{ $0=tolower($0); print $1 }' log

### awk '{print NR ") " $0; if (NR==2) exit}' log
printf 'GET /a 200 12\nPOST /b 500 7\nGET /c 404 3\nGET /a 200 5\n' > log
printf 'in one\nin two\n' | awk '{print NR ") " $0; if (NR==2) exit}' log

### awk 'BEGIN{n=split("c b a",x); for(i=1;i<=n;i++) for(j=i+1;j<=n;j++) if(x[j]<x[i]){t=x[i];x[i]=x[j];x[j]=t}; for(i=1;i<=n;i++) printf "%s ", x[i]; print ""}'
printf 'in one\nin two\n' | awk 'BEGIN{n=split("c b a",x); for(i=1;i<=n;i++) for(j=i+1;j<=n;j++) if(x[j]<x[i]){t=x[i];x[i]=x[j];x[j]=t}; for(i=1;i<=n;i++) printf "%s ", x[i]; print ""}'

### awk 'function fact(n) { return n<=1 ? 1 : n*fact(n-1) } BEGIN { print fact(10), fact(20) }'
printf 'in one\nin two\n' | awk 'function fact(n) { return n<=1 ? 1 : n*fact(n-1) } BEGIN { print fact(10), fact(20) }'

### awk 'function fib(n) { return n<2 ? n : fib(n-1)+fib(n-2) } BEGIN { print fib(15) }'
printf 'in one\nin two\n' | awk 'function fib(n) { return n<2 ? n : fib(n-1)+fib(n-2) } BEGIN { print fib(15) }'

### awk 'function f() { exit 4 } BEGIN { f(); print "no" }'
printf 'in one\nin two\n' | awk 'function f() { exit 4 } BEGIN { f(); print "no" }'

### awk 'function f() { next } { if (NR==1) f(); print }' g
printf 'foo\nX\n' > g
printf 'in one\nin two\n' | awk 'function f() { next } { if (NR==1) f(); print }' g

### awk 'BEGIN{a["x"]=1; b="x"; print a[b]; delete a[b]; print (b in a)}'
printf 'in one\nin two\n' | awk 'BEGIN{a["x"]=1; b="x"; print a[b]; delete a[b]; print (b in a)}'

### awk 'BEGIN{print 1>2 ? "y" : "n"}'
printf 'in one\nin two\n' | awk 'BEGIN{print 1>2 ? "y" : "n"}'

### awk 'BEGIN{print (1>2) ? "y" : "n"}'
printf 'in one\nin two\n' | awk 'BEGIN{print (1>2) ? "y" : "n"}'

### awk 'BEGIN{x = 1 > 2 ? "y" : "n"; print x}'
printf 'in one\nin two\n' | awk 'BEGIN{x = 1 > 2 ? "y" : "n"; print x}'

### awk 'BEGIN{print "a" > "f1"; print "b" > "f1"}'
printf 'in one\nin two\n' | awk 'BEGIN{print "a" > "f1"; print "b" > "f1"}'
echo "exit $?"
cat * 2>/dev/null

### awk 'BEGIN { "date +%Y >/dev/null; echo x" | getline v; print v }'
printf 'in one\nin two\n' | awk 'BEGIN { "date +%Y >/dev/null; echo x" | getline v; print v }'

### awk 'BEGIN{printf "%s"; print "|"}'
printf 'in one\nin two\n' | awk 'BEGIN{printf "%s"; print "|"}'

### awk 'BEGIN{print substr("hello",2,3), "a" "b" == "ab", 1+2*3-4/2}'
printf 'in one\nin two\n' | awk 'BEGIN{print substr("hello",2,3), "a" "b" == "ab", 1+2*3-4/2}'

### awk 'BEGIN{if (!(1 in a) && !b) print "none"; else print "some"}'
printf 'in one\nin two\n' | awk 'BEGIN{if (!(1 in a) && !b) print "none"; else print "some"}'

### awk 'BEGIN{a=1;b=2;print a" "b;print a b;print a-b;print a -b;print a - b}'
printf 'in one\nin two\n' | awk 'BEGIN{a=1;b=2;print a" "b;print a b;print a-b;print a -b;print a - b}'

### awk 'BEGIN{printf "%5.1f|%-8d|%+d|% d\n", 2.25, 42, 7, 7}'
printf 'in one\nin two\n' | awk 'BEGIN{printf "%5.1f|%-8d|%+d|% d\n", 2.25, 42, 7, 7}'

### awk 'BEGIN{printf "%.3d|%#x|%#o|%X|%E|%G\n", 5, 255, 8, 255, 1.5, 1e-10}'
printf 'in one\nin two\n' | awk 'BEGIN{printf "%.3d|%#x|%#o|%X|%E|%G\n", 5, 255, 8, 255, 1.5, 1e-10}'

### awk 'BEGIN{print 0.1, 1e5, 1e15, 1e16, 1e17, 123456.789, 1234567.8, -0, 1e-300*1e-300}'
printf 'in one\nin two\n' | awk 'BEGIN{print 0.1, 1e5, 1e15, 1e16, 1e17, 123456.789, 1234567.8, -0, 1e-300*1e-300}'

### awk 'BEGIN{print "1e3"+0, " 12 "+1, "+5"+0, ".5."+0, "abc"+0, "0x"+0, "1e"+0}'
printf 'in one\nin two\n' | awk 'BEGIN{print "1e3"+0, " 12 "+1, "+5"+0, ".5."+0, "abc"+0, "0x"+0, "1e"+0}'

### awk {print} ORS=; g
printf 'foo\nX\n' > g
printf 'in one\nin two\n' | awk '{print}' 'ORS=;' g

### awk 'BEGIN{RS=";"} {print NR": "$0}' g
printf 'foo\nX\n' > g
printf 'in one\nin two\n' | awk 'BEGIN{RS=";"} {print NR": "$0}' g

### awk '{ print > "/dev/stdout" }' g
printf 'foo\nX\n' > g
printf 'in one\nin two\n' | awk '{ print > "/dev/stdout" }' g

### awk 'BEGIN { while (1) { if (++n > 5) break }; print n }'
printf 'in one\nin two\n' | awk 'BEGIN { while (1) { if (++n > 5) break }; print n }'

### awk 'BEGIN { do { n++; if (n==3) break } while (n<10); print n }'
printf 'in one\nin two\n' | awk 'BEGIN { do { n++; if (n==3) break } while (n<10); print n }'

### awk 'BEGIN{n=3;while(n-->0)print n}'
printf 'in one\nin two\n' | awk 'BEGIN{n=3;while(n-->0)print n}'

### awk 'BEGIN{a["b"]=1;for(k in a)print k,a[k]; print length(a)}'
printf 'in one\nin two\n' | awk 'BEGIN{a["b"]=1;for(k in a)print k,a[k]; print length(a)}'

### awk '{a[$1]=a[$1] " " $2} END{for(k in a)print k ":" a[k]}' log
printf 'GET /a 200 12\nPOST /b 500 7\nGET /c 404 3\nGET /a 200 5\n' > log
printf 'in one\nin two\n' | awk '{a[$1]=a[$1] " " $2} END{for(k in a)print k ":" a[k]}' log

### awk 'BEGIN { printf "%s\n", 1e6; printf "%s\n", 0.1+0.2; printf "%d\n", "0x10"; printf "%s\n", 100000000 }'
printf 'in one\nin two\n' | awk 'BEGIN { printf "%s\n", 1e6; printf "%s\n", 0.1+0.2; printf "%d\n", "0x10"; printf "%s\n", 100000000 }'

### awk 'BEGIN { regex="^a.*z$"; if ("abcz" ~ regex) print "ok"; if ("a.b" ~ "a\\.b") print "ok2"; if ("a/b" ~ /a\/b/) print "ok3" }'
printf 'in one\nin two\n' | awk 'BEGIN { regex="^a.*z$"; if ("abcz" ~ regex) print "ok"; if ("a.b" ~ "a\\.b") print "ok2"; if ("a/b" ~ /a\/b/) print "ok3" }'

### awk 'BEGIN{print "x" ~ "x" "y", ("x" ~ "x") "y"}'
printf 'in one\nin two\n' | awk 'BEGIN{print "x" ~ "x" "y", ("x" ~ "x") "y"}'

### awk '{print $1, $2}' FS=: c
printf 'a:b:c\n1:2:3\nx\n' > c
printf 'in one\nin two\n' | awk '{print $1, $2}' FS=: c

### awk 'BEGIN{getline line; print "got " line; getline; print $2}'
printf 'in one\nin two\n' | awk 'BEGIN{getline line; print "got " line; getline; print $2}'

### awk '{print $2}'
printf 'in one\nin two\n' | awk '{print $2}'

### awk 'END{print NR}'
printf 'in one\nin two\n' | awk 'END{print NR}'

### awk 'BEGIN { $0 = "a b c"; print $2; $2 = ""; print $0; print NF }'
printf 'in one\nin two\n' | awk 'BEGIN { $0 = "a b c"; print $2; $2 = ""; print $0; print NF }'

### awk 'BEGIN { $0 = "a:b c"; FS=":"; print $1; $0 = "a:b c"; print $1 }'
printf 'in one\nin two\n' | awk 'BEGIN { $0 = "a:b c"; FS=":"; print $1; $0 = "a:b c"; print $1 }'

### awk # comment\nBEGIN { # another\n  x = 1 + \\n  2\n  print x\n}
printf 'in one\nin two\n' | awk '# comment
BEGIN { # another
  x = 1 + \
  2
  print x
}'

### awk BEGIN { if (x == 0)\nprint "newline"\nelse\nprint "no"\n}
printf 'in one\nin two\n' | awk 'BEGIN { if (x == 0)
print "newline"
else
print "no"
}'

### awk BEGIN { print 1,\n2 }\nEND { } g
printf 'foo\nX\n' > g
printf 'in one\nin two\n' | awk 'BEGIN { print 1,
2 }
END { }' g

### awk 'BEGIN{a=1}; {b=2}; END{print a b}' g
printf 'foo\nX\n' > g
printf 'in one\nin two\n' | awk 'BEGIN{a=1}; {b=2}; END{print a b}' g

### awk 'BEGIN { print substr("hello", 2) ; print substr(12345, 2, 3) }'
printf 'in one\nin two\n' | awk 'BEGIN { print substr("hello", 2) ; print substr(12345, 2, 3) }'

### awk 'BEGIN { print index(12345, 34) }'
printf 'in one\nin two\n' | awk 'BEGIN { print index(12345, 34) }'

### awk 'BEGIN { print length(x = "abc"), x }'
printf 'in one\nin two\n' | awk 'BEGIN { print length(x = "abc"), x }'

### awk '{ n = NF; while (n) { printf "%s%s", $n, (n > 1 ? " " : "\n"); n-- } }' log
printf 'GET /a 200 12\nPOST /b 500 7\nGET /c 404 3\nGET /a 200 5\n' > log
printf 'in one\nin two\n' | awk '{ n = NF; while (n) { printf "%s%s", $n, (n > 1 ? " " : "\n"); n-- } }' log

### awk 'BEGIN { print 2 " " 3 * 4, -2 " " }'
printf 'in one\nin two\n' | awk 'BEGIN { print 2 " " 3 * 4, -2 " " }'

### awk 'BEGIN { a = "A"; b = a++; print a, b }'
printf 'in one\nin two\n' | awk 'BEGIN { a = "A"; b = a++; print a, b }'

### awk 'BEGIN{ print -"3", +"4x", - -3 }'
printf 'in one\nin two\n' | awk 'BEGIN{ print -"3", +"4x", - -3 }'

### awk 'BEGIN { printf "%c", 256+65; printf "%c", ""; print "" }'
printf 'in one\nin two\n' | awk 'BEGIN { printf "%c", 256+65; printf "%c", ""; print "" }'

### awk '{ sub(/^[ \t]+/, ""); sub(/[ \t]+$/, ""); print "[" $0 "]" }' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk '{ sub(/^[ \t]+/, ""); sub(/[ \t]+$/, ""); print "[" $0 "]" }' aw

### awk '{ gsub(/a|b/, "[&]"); gsub(/\[/, "(") } 1' aw
printf 'a b 3\n 10 x  y\n\n0x1A 1e2 .5\n' > aw
printf 'in one\nin two\n' | awk '{ gsub(/a|b/, "[&]"); gsub(/\[/, "(") } 1' aw

### awk 'BEGIN { s = "foo.bar"; gsub(/\./, "\\.", s); print s; s = "a/b"; gsub("/", "\\/", s); print s }'
printf 'in one\nin two\n' | awk 'BEGIN { s = "foo.bar"; gsub(/\./, "\\.", s); print s; s = "a/b"; gsub("/", "\\/", s); print s }'

### awk 'BEGIN { s="aaa"; gsub(/x*/, "-", s); print s; s="abc"; gsub(/$/, "X", s); print s; gsub(/^/, "Y", s); print s }'
printf 'in one\nin two\n' | awk 'BEGIN { s="aaa"; gsub(/x*/, "-", s); print s; s="abc"; gsub(/$/, "X", s); print s; gsub(/^/, "Y", s); print s }'

### awk 'BEGIN { s="hello"; gsub(/l/, "&&", s); print s; gsub(/l/, "\\\\&", s); print s }'
printf 'in one\nin two\n' | awk 'BEGIN { s="hello"; gsub(/l/, "&&", s); print s; gsub(/l/, "\\\\&", s); print s }'
