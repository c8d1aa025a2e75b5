### 1: sed -E -e /1/,/0/s/(.)/x\ny/g -e 2,+2y/abo/XYZ/
printf 'zz\n1e3:x10:a:b::Foo\nx9:\nk=v,x10\nWARN:1e3' | sed -E -e '/1/,/0/s/(.)/x\ny/g' -e 2,+2y/abo/XYZ/

### 2: rev f
printf '2\na.b\n9\t9\t007\n,,a:b,a.b\n9,1e3,A\n1.5:k=v:a.b:a\nfoo\tA\t1e3\tb\tbar\n' > f
printf 'Foo  A\n007 zz bar\n1.5 abc\nfoo  a  b  a  foo\nfoo 1.5 10 ab abc\n\n\nbar:Foo:ab:bar\n' | rev f

### 3: diff -i f g
printf 'x9\tfoo\n' > f
printf 'x9\tfoo\n' > g
printf 'x10  a  10  a  WARN\na.b  007  1.5  10\n10  zz\n' | diff -i f g

### 4: sed -n -e 1,+1q g f
printf 'b\na,Foo,b,b,foo\nb\n\nx10,x10,9,error,a:b\nk=v' > f
printf 'foo:WARN:WARN:bar\nWARN:abc:b:k=v\nfoo:\n1.5 9 007 1.5\n\nb b 9\n' > g
printf '\n\n1e3\ta\nA  b  WARN\n007\tx10\tab\nb\t10\tb\n\na:b,-3\nb  foo  a.b  k=v  x9\n' | sed -n -e 1,+1q g f

### 5: bc # calculator: scale=5\n.5\n(-2)/(2)-7.3\n10
printf 'scale=5\n.5\n(-2)/(2)-7.3\n10\n' | bc

### 6: fold -b -s f
printf 'x1 007 a:b x9 1.5\n007,1e3\n\nerror\n' > f
printf 'x9 10 \nx10\nzz\nfoo x9\nk=v,a,zz,WARN,x9\nx10 10\nfoo,a,a.b\nzz\nk=v:a:b\n' | fold -b -s f

### 7: cut '-d ' -f3,1 -s g f
printf '\n' > f
printf 'ab foo\nx10\tfoo\t1.5\tbar\nWARN,x10,A\nx9 a:b\n007  error  007\n\n9\t2\n' > g
printf 'A,-3,a.b,,ab\n' | cut '-d ' -f3,1 -s g f

### 8: expr ( 10 + a ) * 2
printf '10\nb\nA  zz  k=v\n1.5\nFoo\na:b\t-3\t-3\t1e3\n1e3\ta.b\n' | expr '(' 10 + a ')' '*' 2

### 9: bc # calculator: scale=4\n(.5-3)^3\n2\n(1.25)^2
printf 'scale=4\n(.5-3)^3\n2\n(1.25)^2\n' | bc

### 10: head -q f g
printf 'Foo\n' > f
printf '\n' > g
printf 'x10 zz 10\n  WARN' | head -q f g

### 11: nl -s: -s: g f
printf 'bar\nx9:a.b:2\na.b,a,WARN,\nx9,-3,007,x10,abc\n:x10:bar\nWARN ab b\nabc a -3 9\nfoo:10:b:k=v:1.5\nfoo\n' > f
printf 'x10\tbar\tx9\tFoo\ta\n' > g
printf 'Foo ab 1.5 x9\nerror\nb\nbar\na:b\n' | nl -s: -s: g f

### 12: diff f g
printf ' zz k=v abc\n\nA  abc  -3  A  9\nab\tx1\tab\n9:b\n\n' > f
printf ' zz k=v abc\n\nA  abc  -3  A  9\nab\tx1\tab\n9:b\n\n' > g
printf '\na:b 9 A\n007  10\na,x1,x1,k=v\n\nk=v:b\n1e3 10 foo A x1\nerror\t1e3\n' | diff f g

### 13: hexdump -b -n3 -s0 f
printf '007\nx10  1.5  -3\n10:a.b:A:WARN\n' > f
printf 'WARN ab k=v 9 A\nb,foo\n2\nerror 10\n2 x10 a x1 x9\n\nWARN\tab\tA\tab\nzz  -3  1e3  a\nx10 10 a:b a\n' | hexdump -b -n3 -s0 f

### 14: wc -m -
printf 'Foo\n\na,a.b,error,k=v\n\nx1:-3:Foo::10\n 1.5\n' | wc -m -

### 15: od -N10 -v f
printf 'x10 1e3 007 Foo 10\n\n\nab  A  2  Foo  error\nab a:b 9 zz\nerror error a k=v k=v\n007  ab  bar\nk=v\t10\tx9\tbar\nzz,2\n' > f
printf ':a.b\n\nx1 a:b\nk=v error\n' | od -N10 -v f

### 16: seq 9
printf '\n\n\n' | seq 9

### 17: xxd -s1 -p f
printf '\na  10\nFoo,bar,,,' > f
printf 'ab:1.5:ab:foo\nabc\tab\ta:b\tx1\tWARN\n' | xxd -s1 -p f

### 18: rev -
printf '-3\t9\ta:b\t007\n2\tk=v\tfoo\t-3\tWARN\nx10\n\n' | rev -

### 19: paste -d:; - f
printf '1e3,-3\n2  a    a.b  x9\nFoo:x10:b:a.b\nfoo 9\n007\n' > f
printf 'a.b  2  abc  2  9\na.b:1e3:x9:x10\n\n' | paste '-d:;' - f

### 20: cmp f g
printf '1.5  abc\na:b  1e3  a.b  Foo\nx10  Foo  -3  10\n\n\n' > f
printf 'k=v\n007  a.b  abc  x9  a.b\nab A 007 A foo\n\nA:1e3:abc:10:-3\n' > g
printf '\n' | cmp f g

### 21: sed -n -e '2,3a new' f g
printf 'x1 k=v 1.5\n9:9:a:a:b:ab' > f
printf 'x1 k=v 1.5\n9:9:a:a:b:ab' > g
printf 'Foo 2 a abc k=v\nx1\nbar 2 x1 x9 a:b\nabc,\nbar ab k=v -3 ab\nFoo:a:b:10:a.b:error\n\nWARN 1e3 a.b abc\na.b  k=v  007  a  error' | sed -n -e '2,3a new' f g

### 22: cut -d, -f2- f
printf 'k=v\n-3:x10:b:2:Foo\nb -3\nb 1e3 10 1.5\n2\nbar\nab\n-3\n' > f
printf 'b bar A x1 foo\n2  ab  abc\n10\tWARN\n9  9  WARN  x1\n-3:zz:9\na:b' | cut -d, -f2- f

### 23: tail -n5 -v g f
printf 'x1:WARN:007:2\n\n\nWARN\tx10\t1e3\nerror x9  a:b\nA\n\nA\n' > f
printf 'x10 ab\n\n' > g
printf '1e3\nA\n\n10\ta.b\t10\tabc\n' | tail -n5 -v g f

### 24: diff -i -U1 f g
printf 'bar,bar,x9,A,error\n1e3\ta:b\n2 abc x10\n1.5\nx10\t10\tk=v\t\t10\n2 foo x1 a:b Foo\n' > f
printf 'bar,bar,x9,A,error\n1e3\ta:b\n2 abc x10\n1.5\nx10\t10\tk=v\t\t10\n2 foo x1 a:b Foo\n' > g
printf 'WARN foo 1.5 10 b\n' | diff -i -U1 f g

### 25: seq 2 0
printf '9  a:b  1.5  9\n' | seq 2 0

### 26: tail -c5
printf '\n' | tail -c5

### 27: sed -e = g f
printf '\n' > f
printf 'A\n\n\nb x1 WARN\na:b,,foo\n\n' > g
printf 'zz\nA,1e3\n\nfoo  foo  k=v  b  a:b' | sed -e = g f

### 28: rev -
printf '007 007 Foo error x1\nzz,bar,k=v,,-3\n\n9:1e3\nzz\n007\n\n' | rev -

### 29: head -
printf 'x10 zz foo\nx1 \n,A,x1,b,x10\nk=v:abc:error:abc\nab\t007\terror\tb\nfoo\nbar\ta.b\t1e3\ta.b\t10\n2 a.b a.b\n' | head -

### 30: cut -d: -f1,3 g f
printf 'ab\n' > f
printf 'a.b\n1.5\n\n-3 a.b ab\n\n' > g
printf '\n2\tx9\n10 x10 1e3 A 2\n\n\n1e3 WARN b x1\na.b:x10:WARN\nzz\tfoo\t10\n' | cut -d: -f1,3 g f

### 31: uniq -s1 -i f
printf 'A A\n1.5 9 2 bar\nk=v 1e3\nk=v\n10  x9\nzz,error,10,9\n,zz\nx10,x1,-3,a\n' > f
printf '1.5:a:b:x1:1e3\na  foo  abc  k=v\nfoo\t9\tbar\tk=v\tx1\n007\tFoo\tk=v\n10:a.b:-3:-3\n\n9\nfoo\n' | uniq -s1 -i f

### 32: nl -v5 -w2 f
printf 'zz\n2 -3 WARN ab foo\n\nk=v  b  -3\n' > f
printf '2\n' | nl -v5 -w2 f

### 33: xxd f
printf 'zz\n\n10  x10 2\n' > f
printf ' x9\na:b:007:zz\n9,ab\n' | xxd f

### 34: grep -h -m2 -e .$ f g
printf 'abc,Foo,a.b\nx1\t9\tx10\tab\na:b\tx1\nk=v bar abc zz 1.5\n WARN A WARN WARN\nerror:A' > f
printf 'Foo,a:b,WARN,a\nerror 007 1e3 zz x9\nA foo a error\nabc -3\n' > g
printf '\n\nx1 b\n\n-3  A  x1  WARN  007\n' | grep -h -m2 -e '.$' f g

### 35: od -j0 f
printf 'error\n1e3 A\n007  x9\n' > f
printf '9  k=v  foo  x1  \nx10 ab 9 2 \n\n007  k=v  -3  a.b\n' | od -j0 f

### 36: bc # calculator: scale=4\n2\n2\n3
printf 'scale=4\n2\n2\n3\n' | bc

### 37: sort g f
printf '2\n1e3 zz k=v error\nbar  \nFoo ab\n1e3\n' > f
printf ' -3 9 007\nbar:abc:WARN:Foo\nfoo x9\n\n\n2  a.b  007\n\n' > g
printf 'ab\nx10 2 a.b\nx10:zz:9\na.b  9  WARN  x9\n\n\nb:2:bar:9:zz\nWARN' | sort g f

### 38: paste -d:; f g
printf 'a\nb\ta\tab\tWARN\n\nabc\t007\tbar\t-3\n\n' > f
printf '\n1e3  10  007\n' > g
printf 'a\n x9\n\na:b\n' | paste '-d:;' f g

### 39: tail g f
printf '\nWARN  1.5  007  error  WARN\n10  10\nzz  foo  x1  ab  -3\nb::a:b:1.5:x1\n2\tx9\n-3 9\n' > f
printf 'k=v\nerror 10 \n\n1e3 bar ab\n\n1e3  x9  foo\nerror  1e3  1e3  1e3  zz\n' > g
printf 'WARN ab\n' | tail g f

### 40: tac g f
printf '1e3\ta\tab\n\n10  a.b\n' > f
printf '1e3\ta\tab\n\n10  a.b\n' > g
printf ':zz:007\n\nk=v\t1.5\tFoo\t10\n\n' | tac g f

### 41: grep -e a.\{1,2\}[a-f]
printf '\n' | grep -e 'a.\{1,2\}[a-f]'

### 42: expr 007 : o\{2\}\(\w\{1,2\}ba\+\)\(.\{1,2\}\|\(0a\+\.\{2\}\).:\)\{1,2\}
printf ':zz:A:007\na\t1.5\tWARN\tbar' | expr 007 : 'o\{2\}\(\w\{1,2\}ba\+\)\(.\{1,2\}\|\(0a\+\.\{2\}\).:\)\{1,2\}'

### 43: sort -s -b -t:
printf 'b x10\n1e3\na:b\terror\tx9\tfoo\tA\nWARN bar\n\n\na\n' | sort -s -b -t:

### 44: tr -cd A-Z
printf '\n' | tr -cd A-Z

### 45: wc -m
printf 'b,error,-3,zz\nab  \n' | wc -m

### 46: cmp -l f g
printf '\n' > f
printf '-3\nA\n:a:b:2:a:9\na:b zz 10\n9 9 10\n\n10 10 zz WARN x9\nk=v k=v -3 A\n' > g
printf ' 1.5\n\nFoo\tab\n1e3 error a x1\nzz' | cmp -l f g

### 47: cut -b2- g f
printf '1.5:error:a:k=v\na:a.b\nabc x1 Foo\n2 x1 a:b \nzz:a:b:Foo:1.5:k=v\nfoo:10::A\n' > f
printf '1.5\n9 a 1.5\n007:a.b:abc:ab:b\nzz\n' > g
printf 'WARN\n1e3\n1.5\t2\ta:b\tx1\nx9\tabc\tWARN\t007\nx1  1.5\nWARN  10  a.b  A  zz\nerror,x10,k=v\na:b  a.b  2\n' | cut -b2- g f

### 48: tail
printf 'WARN  error  x9  Foo  abc\nerror\tFoo\t1e3\nab k=v abc a:b 9\nzz  10  10\n1.5  A  x1\n\n\nzz  -3\nabc:foo:x10\n' | tail

### 49: unexpand -t8 f g
printf 'abc:9:Foo:007\n' > f
printf 'x9  10  Foo  x10\n2,x1\nabc\nfoo 2 9\n\nab:ab:9\nA  x1  2\n007\n' > g
printf 'a:b\n\n' | unexpand -t8 f g

### 50: od -w8 f
printf 'Foo 2\na.b WARN k=v\n2,2,abc,x10\n-3 A a x10 9\nx9' > f
printf '10 9 a\n' | od -w8 f

### 51: expr 10 * ''
printf 'x9\nerror\n\nk=v error  1.5\nx1\t-3\tx1\t9\tx1\na\na.b\tfoo\t9\ta:b\tx9\na:b:x9:b' | expr 10 '*' ''

### 52: paste -s -s f g
printf 'Foo k=v 1.5 b\n-3  a.b  1.5  a:b  x9\n9 a abc 9\nabc,a:b,ab,bar,abc\na A foo 10 error\nbar 9\n\n2\tA\tx1\nb\n' > f
printf '9:-3:x9:007\n-3\n' > g
printf '\n' | paste -s -s f g

### 53: uniq -u -c
printf 'foo,foo,zz,10\n\na:b\n10:A:ab:x9:x1\n1e3 x1 a.b a Foo\n\n9\tab\tabc\tabc\tbar\nx10\nab,WARN,1e3\n' | uniq -u -c

### 54: tr -c 0-9 _
printf '\n' | tr -c 0-9 _

### 55: expand g f
printf '\nWARN,x1\n007:a.b\n2\t9\tx9\tx1\na:b:2\n bar error a:b bar\nab\na\n\n' > f
printf '\nWARN,x1\n007:a.b\n2\t9\tx9\tx1\na:b:2\n bar error a:b bar\nab\na\n\n' > g
printf 'x1,x10,,b\nA:x10:WARN:a.b\na 1.5 error\nx10\n\nFoo x10 WARN a\nx10\tk=v\t10\t1e3\na:b\ta\n' | expand g f

### 56: uniq -d
printf 'foo Foo\nx1 foo\n' | uniq -d

### 57: sort -s f
printf '' > f
printf '1e3,WARN,a.b\nfoo:A:a\na.b,ab,2,WARN,1.5\n' | sort -s f

### 58: fold -w8 -b f g
printf 'zz:1.5\n2,abc,x9,foo,007\n\tfoo\tk=v\ta:b\tzz\nA bar\n\n-3 1e3\nzz Foo Foo 9\n' > f
printf '\n10\tk=v\t1e3\tbar' > g
printf '\n9\nx9\n10\terror\t10\tb\ta.b\n1e3  2    1.5  a:b\na 1e3 a:b\nfoo\tFoo\nfoo\n' | fold -w8 -b f g

### 59: sort -u -b f
printf 'a:A\nab\n9\nWARN   007\n' > f
printf 'x1:x10\n' | sort -u -b f

### 60: xxd -c16 f
printf 'x1\n' > f
printf '007,k=v\nerror\t2\t1.5\t\t2\n2 -3 WARN\n' | xxd -c16 f

### 61: rev
printf 'b A\na.b    -3\n\nerror:9:007\n007\nfoo\t007\tbar\n\n1e3 1e3  bar b\n007 foo abc zz 1e3' | rev

### 62: paste -s -d:; f g
printf 'a.b\nfoo\n  1.5  x10  \nerror\n9,ab\nfoo\tWARN\t007\tb\tab\n' > f
printf '-3,x10\n\n1.5,x9,a\nx9,10,a.b\n' > g
printf 'A\tx10\nx10\tA\n-3 10 1e3 bar WARN\n\n' | paste -s '-d:;' f g

### 63: od -b -c f
printf 'zz a -3 2 1e3\n\n9\n,1e3,a\nA a.b\n\n\nx9 -3 a:b x10 WARN\nx1 2\n' > f
printf 'k=v error x9 foo x9\n' | od -b -c f

### 64: expand
printf 'x10 bar x1\nx9  a:b  2  a.b\nk=v  A b\n\nb\nzz\t1.5\tabc\tx1\t9' | expand

### 65: sed -E -e $!q -e '/[0-9]/!a new'
printf 'foo abc zz x9 2\na\t9\tb\t9\ta\n' | sed -E -e '$!q' -e '/[0-9]/!a new'

### 66: fold -s -w5 f g
printf 'abc,ab,Foo\n:b:1.5:a:007\nWARN\n' > f
printf '\na.b a:b \nzz a:b x1\nbar  foo\n' > g
printf 'zz,b\n2  bar\n9\nFoo\tk=v\tA\tx1\tbar\n007\ta\tab\n007  10\n' | fold -s -w5 f g

### 67: bc # calculator: scale=3\n((0)+(.5))<3\n(1)^2\n((0.1)<10)-((7.3)*(-2))
printf 'scale=3\n((0)+(.5))<3\n(1)^2\n((0.1)<10)-((7.3)*(-2))\n' | bc

### 68: seq -w 8
printf '9\t2\n\nerror 2 x9\nb:9:x9:A:k=v' | seq -w 8

### 69: grep -E -B2 -m1 -i -e :
printf 'zz x10 1e3\n-3\nab 2 Foo\nk=v,zz,abc\nx9 ab x9 WARN' | grep -E -B2 -m1 -i -e :

### 70: unexpand g f
printf 'x10:1e3:a:b\nfoo\t9\ta:b\nabc\n2  9  x9  Foo  foo\n10 x9\n007 bar 9\n-3,k=v,k=v,error,Foo\n' > f
printf 'x1\tb\t1e3\tk=v\n1e3,,-3,007,WARN\nb \nzz zz  b\nx1,10,zz,a,a\nb 2 -3\n' > g
printf '\n' | unexpand g f

### 71: od f
printf 'A:error:a:b\nx1,a.b,zz,b\n1.5:k=v\n' > f
printf 'zz\na\nzz\n007\tA\tab\n\n10,1.5\n-3,x9,WARN\nzz\n' | od f

### 72: paste -d:; -s f
printf '10  Foo  x9  1.5  b\n\n,a:b,1.5,A,9' > f
printf '\n' | paste '-d:;' -s f

### 73: paste -d:; - -
printf 'WARN x1 -3 a.b x10\nA a.b 1.5 k=v\nbar\nWARN:ab:10\n' | paste '-d:;' - -

### 74: wc -m -c
printf a.b | wc -m -c

### 75: awk '/[^a]([[:alpha:]]x*)/ { s += $2 } END { for (k in c) print k, c[k] }' f g
printf '\n' > f
printf 'a\n1e3  k=v  a.b\nFoo  007  a:b  1e3\n\n007  9  -3  x9  foo\n' > g
printf 'x9:A:9\nerror x1 a\nb\tx1\tFoo\t2\n9\nab -3 -3\na:b -3 a b abc\nx1 -3\nfoo,10,9,007,1.5\n1.5  a.b\n' | awk '/[^a]([[:alpha:]]x*)/ { s += $2 } END { for (k in c) print k, c[k] }' f g

### 76: head f
printf '\n' > f
printf '\n' | head f

### 77: od -x -x f
printf 'ab\na.b,A,a,\n-3:a.b:foo:x9\nabc x10 zz A\nfoo:a:b:a:b:Foo:bar\n' > f
printf 'bar\n-3  ab    A  foo\n' | od -x -x f

### 78: diff f g
printf 'a.b\tfoo\tx10\n' > f
printf '\nFoo,b,007,1e3' > g
printf '9 a:b a.b 2\na.b x1 error 1e3\nA\nfoo x1 a.b\n2\ta.b\nx1  abc  1e3  x10\na\n1.5  9  007\nFoo:bar:foo' | diff f g

### 79: cut -b1,3 -
printf '\n' | cut -b1,3 -

### 80: xxd -p f
printf 'x10\n007\t-3\tk=v\n007 x10\n1e3 x10 WARN a:b\nx10  1e3  1e3  a.b  \nerror,007,x10,10,x9\nx1:k=v:x9:foo:zz\n' > f
printf 'error\nFoo\na.b\nx10\n \n\n\n1e3,b,x9,x1\n:' | xxd -p f

### 81: paste -s -s g f
printf 'ab  b\n' > f
printf 'WARN,x1\n1.5  a.b  error  x10\nb  x9  a\nA\t1e3\nzz\t1.5\tbar\ta\n1e3\n1e3\tFoo\n' > g
printf '\n10 1e3 1e3 A A\nk=v Foo\n\nx9  A  bar  9  bar\nx1 WARN\nWARN\tab\terror\t1e3\n' | paste -s -s g f

### 82: paste -d:; -s g f
printf '\n' > f
printf '\n2:a:a.b\n9,007,ab,-3\n1e3 -3 foo 007\n' > g
printf 'x9\tfoo\ta:b\nfoo a.b foo x1 error\nb  1e3  \nfoo  b  a.b  bar  ' | paste '-d:;' -s g f

### 83: unexpand f
printf '10 1e3\nab\tx1\terror\ta\nzz  1.5  bar  007  2\nb\nA k=v zz b\n1e3 a.b 1e3\n10\tFoo\na.b a:b\n' > f
printf 'x9\t1e3\tFoo\nbar,1e3,2\n9\nfoo\t10\na\n9:10:-3:1.5' | unexpand f

### 84: cmp -s f g
printf '\nb x1\n10  2  WARN  10  a\n1.5  foo  -3' > f
printf '\nb x1\n10  2  WARN  10  a\n1.5  foo  -3' > g
printf 'x1:a:x1:zz:1e3\nzz,-3\n9  Foo\nzz  k=v  WARN  error  a:b\na.b x9 \nzz 10\n10' | cmp -s f g

### 85: head -n2 -
printf 'k=v\n\n\na.b a:b ab 9 A\n\na:a:9:\na  x9\n' | head -n2 -

### 86: od -td2 f
printf '\n' > f
printf '\n' | od -td2 f

### 87: paste -s -s f
printf 'foo\n10\na.b\n:a.b:x10:abc:abc\n -3\nx1\t1.5\tfoo\ta.b\n' > f
printf '\nab error\n' | paste -s -s f

### 88: expr substr abcdef 5 2
printf '\nx1  1e3  a:b  x9  a:b\n-3 -3\n007\ta\tx9\tbar\t2\n007\nb  1.5' | expr substr abcdef 5 2

### 89: tail -q -n5 f g
printf 'a k=v zz 007 a\n10\n' > f
printf 'A 1.5 a.b k=v\n007 007\nbar abc -3 ab\n' > g
printf '9:a.b:-3:-3\na.b\tx1\t1.5\nb\nFoo:k=v:k=v:Foo\nWARN:1e3\nerror\nerror a:b 2\n\n1.5,x9,error,zz\n' | tail -q -n5 f g

### 90: sed -E -n -e /f/,/x/!N -
printf '2 b foo b x10\n\n10 x9 a:b A 1e3\nzz 007  2\nabc  a  b\n\n-3 x10 1.5\n' | sed -E -n -e '/f/,/x/!N' -

### 91: uniq f
printf 'error 1e3\na:b\n1e3\tx1\tk=v\t9\nzz a:b bar bar k=v\n\n-3\t1.5\tk=v\nzz\n' > f
printf 'foo\n1.5 b WARN foo\n9\n1e3\t\tA\t007\nb foo bar\nab:a.b\n' | uniq f

### 92: tail f g
printf 'error,a.b\nA error k=v 9 zz\n9\nzz,a,A,2\nab:WARN:A:zz\n' > f
printf 'error,a.b\nA error k=v 9 zz\n9\nzz,a,A,2\nab:WARN:A:zz\n' > g
printf 'abc,10\n1e3  bar\na  a\n007  k=v\nzz:bar:1.5:1.5:2\n\n' | tail f g

### 93: uniq -w1 -w2 f
printf 'bar,10,a:b,1.5,error\na:b WARN 2 bar x9\nA  k=v  -3  10\na.b\n007  9  a  A\nzz\t\tx10\tFoo\n2\terror\t007\tabc\ta\nzz ab bar a:b a.b\nx1 bar 007\n' > f
printf 'Foo 9 error\n\n\nWARN\nabc\nab:A:Foo:abc:-3\nerror A k=v k=v\n' | uniq -w1 -w2 f

### 94: tr -s 0-9
printf '-3:x9:x10\n' | tr -s 0-9

### 95: tac -
printf 'WARN:x1:10:b\na:x10:zz:-3:2\n1e3:WARN\n1.5\na:b\na:b\t10\tx10\tx1\t10\nFoo,a,A,' | tac -

### 96: expand -t2
printf 'A  x1    Foo  k=v\n1.5\n1.5,a:b\nfoo WARN Foo\n' | expand -t2

### 97: cmp -s f g
printf '\nx10\t\ta.b\tA\n1.5 \n007\n007\nx10 bar k=v A\n' > f
printf '\nx10\t\ta.b\tA\n1.5 \n007\n007\nx10 bar k=v A\n' > g
printf 'b    zz  9\n-3  a  -3  b  a:b\n1e3  -3  error  x10\nWARN:A\n\nabc\nzz:10\na:b 2 error\nb\tA\tA\tA\n' | cmp -s f g

### 98: sed -n -e /f/,/0/s/a// -e 2,+1s/\(.\)\{2\}o\{2\}/<\&>/g -e /a/,/x/!d -
printf 'zz\tk=v\tbar\t\t2\nWARN\n' | sed -n -e /f/,/0/s/a// -e '2,+1s/\(.\)\{2\}o\{2\}/<\&>/g' -e '/a/,/x/!d' -

### 99: head -c0 -v f
printf 'a  foo abc Foo\nFoo\nb\t1.5\tFoo\tb\n1e3,a.b\n' > f
printf 'x1,x9\n\n' | head -c0 -v f

### 100: tail
printf '1e3  b  bar\nbar\t2\tb\ta:b\tA\n9 ab\na:b foo 007 x1 abc\n2 zz\nbar -3 A A x9\nbar,a\nbar:x10:A:a:A\n' | tail

### 101: expr 9 : \(.\(.*[^a]\)\{1,2\}\(\w[0-9]\)\?\)\?.\+
printf 'zz\tfoo\tA\nk=v  b  1.5\na.b:bar\nA  10  x10\n' | expr 9 : '\(.\(.*[^a]\)\{1,2\}\(\w[0-9]\)\?\)\?.\+'

### 102: cmp f g
printf '\n' > f
printf '\nbar,1e3,Foo\n\t1.5\tbar\nWARN  error  Foo  error  x10\n1.5  foo  007\n' > g
printf '\n' | cmp f g

### 103: paste -s -s f
printf 'k=v:10:b:bar:Foo\n' > f
printf 'bar 9 9\n\n' | paste -s -s f

### 104: uniq
printf 'a:b  bar  zz\nk=v,007,a,2,foo\n\nA:\nWARN\n9\na\n9\ta\t\t10\tk=v\nb\t\n' | uniq

### 105: cut -d, -f1 f
printf '\nabc:WARN:a:a:b:-3\nx10 b k=v\n1e3,foo,b,9,1e3\nk=v\nWARN\tx9\t-3\nerror  ab\na:b\n' > f
printf '\n' | cut -d, -f1 f

### 106: seq 5 9
printf 'ab\n007:2:a.b:k=v:-3\na:a.b:-3:x10\n' | seq 5 9

### 107: tail -v -q g f
printf 'foo zz A\n1.5\tx10\tabc\n\n' > f
printf 'bar\na:b\tabc\t007\n\n-3\nx1\tx9\t2\n-3,Foo,9\n\n' > g
printf 'a  10  a\n9 k=v -3\nab:a:x1\na,bar,x1,x1\na:b\tx10\tk=v\n\nx10,a.b,1e3,,k=v\n10,Foo\nx10 10\n' | tail -v -q g f

### 108: tail -c1 f
printf '\nk=v\n1.5 007 10 9 1e3\n\nfoo\n007  error  1.5\nWARN abc 2\n' > f
printf 'ab 1.5 a.b x9 2\nbar:k=v:x9:1.5\n1e3\tb\tk=v\ta\n2:007:2\n\n' | tail -c1 f

### 109: paste -s -d:; g f
printf 'Foo b 1.5 9 error\nx10  Foo  Foo  Foo  1e3\na:b,a:b,x9,1.5\na:b::x9:bar\n' > f
printf '007,a,abc\nab x10 a:b WARN\nfoo' > g
paste -s '-d:;' g f

### 110: bc # calculator: scale=3\n-2*.5\n1.25\n((1.25)^0)%(10*.5)
printf 'scale=3\n-2*.5\n1.25\n((1.25)^0)%%(10*.5)\n' | bc

### 111: expr '' | 007 + abc
printf 'k=v\t007\tk=v\nzz  b  x10\n1e3:ab:a.b:a.b\n2\n\n2 a:b a a:b 9\n\n1e3 k=v 10  a:b\nx9:k=v\n' | expr '' '|' 007 + abc

### 112: bc # calculator: scale=1\n(0.1)^0-2\n100\n(-2)==3
printf 'scale=1\n(0.1)^0-2\n100\n(-2)==3\n' | bc

### 113: grep -E -A2 -e \.
printf '-3:a.b:WARN:foo\na.b\tab\n10,b,foo\nzz,9\nx1  A  a  2  x10\na:b\tab\tA\t10\nzz\terror\ta.b\tab\t10\n\na:b A -3 x9 -3\n' | grep -E -A2 -e '\.'

### 114: tail -
tail -

### 115: cut -c4,2 -
printf 'bar foo\n10\n' | cut -c4,2 -

### 116: tac f g
printf '007\ta\na.b,x9,a:b,x10,error\n,10,x9,Foo\nA,,A\n007\n' > f
printf '007\ta\na.b,x9,a:b,x10,error\n,10,x9,Foo\nA,,A\n007\n' > g
printf 'Foo,Foo\n1e3\nx9,a.b,k=v,ab,WARN\n2 x10  a:b\n\t1.5\t1e3\n\n2 007 a:b x1\n10,A,x1\n' | tac f g

### 117: awk -F, '{ x = 2.5; print x } END { print NR, s }' f
printf 'error:2:foo:a.b:zz\nabc:x1:007\n' > f
printf 'WARN:a:b:b:foo:a.b\n\nbar 1e3\nabc zz a  a:b\nab,1.5,x10' | awk -F, '{ x = 2.5; print x } END { print NR, s }' f

### 118: head -q g f
printf '\nfoo 9 a.b 1e3\nab a WARN x1 007\n1.5\n' > f
printf 'a\tA\t1.5\tx1\na\tb\tx9\nabc\na k=v b A\nb  x9  1.5  Foo  abc\n1.5\nk=v,bar,b\nabc\ta.b\tx1\tFoo\nbar,k=v\n' > g
head -q g f

### 119: expr ( '' + 2 ) * 007
printf 'x9 x10 b -3\n\n10\n' | expr '(' '' + 2 ')' '*' 007

### 120: head f g
printf 'Foo\t007\terror\nx10\tFoo\t9\nerror:-3:x10:zz\n007:10:k=v:a:b\n' > f
printf 'a:b\terror\tx1\tA\tk=v\na:b\nWARN,x9,007\na:b foo 10 x1\na x10 WARN\nx10\n-3 b\nerror error 007\n' > g
printf 'abc\nx9,a:b,a.b,x10,ab\n007,a,A\n' | head f g

### 121: diff -U1 -U1 f g
printf 'abc:1.5\nx9:a.b:1e3:bar\nerror\nA b  9 9\n' > f
printf 'abc:1.5\nx9:a.b:1e3:bar\nerror\nA b  9 9\nabc' > g
printf 'bar,007\n' | diff -U1 -U1 f g

### 122: cut -c1-3
printf '\nab:A:10:A\nab:error:1.5:zz:1e3\nWARN bar k=v\nx9\tx10\tbar\t-3\t10\nbar,a.b,a.b,1.5,Foo\nA:abc:\n' | cut -c1-3

### 123: tail g f
printf '\n' > f
printf '9  x10  WARN  foo\nzz\na.b\n\n2\na.b\n\n1.5  foo\n9,foo,2\n' > g
printf '\n' | tail g f

### 124: od -j0 f
printf '1.5,x10,1.5,k=v,k=v\nfoo zz bar\nab:a:a.b\nzz -3 A ab\nWARN\nab\n1e3\tbar\tb\tx10\n' > f
printf 'a.b,error,x10,foo,\nx1:a.b:2:ab:a:b' | od -j0 f

### 125: od -b -An f
printf 'Foo,1e3\n' > f
printf 'x10:Foo:a:b\nk=v,bar,a.b,ab,1e3\n1e3 \na.b  007\nx10  2\na:b,\nabc:1.5\n' | od -b -An f

### 126: cmp -s f g
printf '\nA bar error bar\n  A  \n1.5:x9\n-3\nzz:WARN' > f
printf 'a:b\nabc\nab a.b error x9\nfoo\ta:b\t1.5\tA\t007\nzz:a:b:WARN:bar:-3\n' > g
printf 'ab:9:Foo:9\nbar,A\nb\na:b a foo 1.5\n10  x1  k=v  9  a\n1e3::A:ab:a\na.b A error b abc\n-3' | cmp -s f g

### 127: nl -v5 g f
printf '2:1e3:x10:ab\nbar error 2 A\na:b\n\n\n\nx9 error a.b x1 abc\nbar x9 9 bar\n1.5,foo,abc,ab\n' > f
printf 'a:b\t\n\nk=v foo bar Foo b\n1.5\t-3\t1.5\n\n-3 abc ab ab\n9,k=v,ab,bar,ab\n' > g
printf '1e3:-3:1.5:a.b:b\n\n\nab  a  zz  007\n\n2 10 k=v k=v\n' | nl -v5 g f

### 128: sort -u -d f g
printf '1e3\nA\tbar\nWARN\n007\ta:b\t1.5\ta:b\n 2 a.b foo\n,b,foo,a:b\nbar  007  Foo  1e3\n' > f
printf '\n\n\nx9,ab,error,9\n\nfoo\nA\tabc\t2\tx1\na.b\tabc\tab\nb,bar,007,foo,1e3\n' > g
printf '10\n1.5\tWARN\tFoo\n a:b\nb zz\n9\t1e3\n10\n' | sort -u -d f g

### 129: tac -
printf '\nabc:zz:error:foo\nab 2 007 Foo\nx9 a a a\nWARN:a.b:error:error\nA:WARN:foo:2:WARN\n' | tac -

### 130: fold -b -
printf '1.5:a:b:x10\nk=v\tx10\t007\nerror,1e3,2,a.b\nx9\t1e3\n2\n' | fold -b -

### 131: cut -d, -f1 f
printf '\n' > f
printf 'Foo:WARN:bar::a.b\nk=v k=v Foo\n\n' | cut -d, -f1 f

### 132: od -v f
printf '10  x1\na.b:Foo\nbar:a\nb 9 \na.b\n2\tx1\t10\tab\nx10,error,10,1e3' > f
printf '\na.b,a\n\tzz\n' | od -v f

### 133: seq -w 4 9
printf '\nzz:A:x1\nerror x1 WARN\nabc\nWARN\t\t\tabc\nzz  ab  a:b  WARN  x10\nab  -3\n' | seq -w 4 9

### 134: seq -w 0.5 2 10.5
printf '\nx10,foo,,2\na:b b zz\nx10 foo 1.5\nk=v:007:k=v:2:A\n\nx9\ta.b\t1e3\tbar\t-3\n' | seq -w 0.5 2 10.5

### 135: od -o -v f
printf 'k=v abc a 2\n 007 WARN 007 b\n\tbar\t1e3\t2\n\nA\n\nerror\ta\tx9\terror\t9\na:b\n\n' > f
printf 'a:b 9 A 2\nzz\n10\nbar  2  bar  10\n  A  a.b  x1  1.5\n007  foo  x9  9  abc\n\n' | od -o -v f

### 136: expr length 1e3
printf 'a.b\t-3\tfoo\nx10 abc 9 a:b WARN\n' | expr length 1e3

### 137: seq 8 1 12
printf '\n' | seq 8 1 12

### 138: sort -b -u -k1.2 f g
printf 'WARN,a,x9,x9\n1.5\t\t\n\n' > f
printf 'x10\t1e3\t10\tFoo\nx1:Foo\n\nzz WARN a.b abc' > g
printf '1e3  a  x1\nFoo x9 1e3 error 007\nab,abc,a:b\n:zz:foo:k=v\nk=v,error,zz,x9,bar\n\nerror,1e3,foo,x10\n' | sort -b -u -k1.2 f g

### 139: expand -
printf 'abc 1.5 a.b a.b\n\nx9\t2\ta.b\ta.b\na:b zz' | expand -

### 140: awk '-F[ :]' '{ c[$1]++ }' f
printf 'b\nFoo,10,b,007,10\n\nzz  1e3  x9  1e3  A\n' > f
printf '\n' | awk '-F[ :]' '{ c[$1]++ }' f

### 141: sort -k2,2
printf '\n10\t1e3\n1.5\na\nk=v\tfoo\t-3' | sort -k2,2

### 142: grep -C1 -e \(.[^a]\{1,2\}\(\.\{2\}[[:alpha:]]*:\{2\}\)\)\(\.\?[^a].\|\(o\|\w.\)\?\)\.
printf '1.5:x10\nabc a:b x1 k=v 10\nfoo A\n\nx10\tzz\t1.5\tb\tx10' | grep -C1 -e '\(.[^a]\{1,2\}\(\.\{2\}[[:alpha:]]*:\{2\}\)\)\(\.\?[^a].\|\(o\|\w.\)\?\)\.'

### 143: expand
printf '\n' | expand

### 144: sed -n -e d -e 'a new' -e /\(x[[:alpha:]]\w\|[ab].\)\+0\([^a]a\{2\}.\)\{2\}/!p f g
printf 'x10:abc::a:b:-3\n007\tA\t10\tbar\na:b k=v foo Foo\n\n' > f
printf '1.5  10  zz  a  -3\n\nzz\n1e3 x1\nfoo  -3  ab' > g
printf 'x9\n2:abc:Foo:foo:abc' | sed -n -e d -e 'a new' -e '/\(x[[:alpha:]]\w\|[ab].\)\+0\([^a]a\{2\}.\)\{2\}/!p' f g

### 145: tac -
printf 'k=v  abc  1e3  abc  b\n\nzz  9  x10  k=v  2\nerror zz\n-3\terror\tbar\tbar\t-3\n007:a:b\nx10  bar\n' | tac -

### 146: seq 3
printf '1e3  10 bar\n1.5\tx9\tbar\n\n10\nx10  10\na\na\n' | seq 3

### 147: sed -n -e $s/[^[:space:]]\+/X/ -e 1,$p g f
printf 'a.b  -3  2  WARN\n007,10,007,Foo\nfoo\n2 2 a.b abc a:b\n1.5 k=v x9 x1\n1e3\nerror  k=v  k=v  9  abc\nab:1.5:k=v:x10:ab\n1e3 x1 x9 bar\n' > f
printf '\n' > g
printf '\nbar ab abc 2\nab\n2 10 zz x9' | sed -n -e '$s/[^[:space:]]\+/X/' -e '1,$p' g f

### 148: tac
printf '\nx9 x9 foo b\nx10\t007\nzz  abc  2\n9:10\n2\t10\tA\n' | tac

### 149: rev
printf 'x1 1e3 ab zz\na.b a.b foo b\nx9\n\n' | rev

### 150: nl f
printf '\nx10,foo,x1\nzz\n  9  1.5  Foo  a.b\nA x9 -3 zz a.b\n10:1.5:abc\n\n' > f
printf '\n\n,,ab\nerror:bar:a.b:b\n' | nl f

### 151: cut -c1-3
printf 'error,-3,a:b\n1.5:x10:\n10\ta\tA\t10\nerror Foo\nfoo:x1:\n' | cut -c1-3

### 152: paste f g
printf '\n' > f
printf '\n' > g
printf '007\t2\terror\tbar\t\n10:ab\nzz\n  foo\nx1,WARN,-3\n' | paste f g

### 153: tac -
printf '\n1e3\na:Foo:a\n1e3\tk=v\nabc WARN\nabc\nabc  WARN  a:b  k=v  A\n' | tac -

### 154: head -
printf 'abc foo 9 10 a\nabc\tzz\terror\t007\t2\nx10\ta\tbar\nk=v x10 007 a:b\n' | head -

### 155: expand f g
printf '\n-3 007\n' > f
printf 'k=v k=v a\n\n2:2:10\n' > g
printf 'Foo\nA\na  abc\n\n10 1e3\n\nb\tA\na.b 1.5 WARN a.b\n\n' | expand f g

### 156: diff -U0 -U0 f g
printf '10 A a.b Foo x9\nA\n-3 007\na.b:WARN\nabc x1 bar 007\n' > f
printf '10 A a.b Foo x9\nA\n\t9\tA\t\tx9\na.b:WARN\nabc x1 bar 007\n' > g
printf 'a.b A WARN zz a.b\n\n' | diff -U0 -U0 f g

### 157: fold -w8 -s
printf '1e3:A:a.b\nFoo\nzz  1.5\n\n\nFoo a foo x10 k=v\n\nzz error error k=v 007\n' | fold -w8 -s

### 158: seq -w 1 7
printf 'a.b\tx10\tWARN\ta:b\na bar\nb,x9,a\n-3\tab\tx1\t007\n-3:x9:Foo\nab,ab,2\n' | seq -w 1 7

### 159: expand f
printf 'x10 1e3 x10 A\n' > f
printf '2\n10  A  Foo  10\nzz 2\n\nx1\ta\tx10\t-3\n zz x10\nA a.b bar a\n9\t10\tab\tfoo\na.b\n' | expand f

### 160: tr [:punct:] [:upper:]
printf '\n2  b\nWARN foo 9 k=v\nab x1 foo 1e3\n' | tr '[:punct:]' '[:upper:]'

### 161: nl
printf '-3\nab  10  9  bar\n -3 1.5\n' | nl

### 162: od -Ax -N3 f
printf 'a:b:a\nA:2:k=v:x1\n2 k=v 2\n\nA\n1.5 a:b' > f
od -Ax -N3 f

### 163: uniq -s1
printf 'x9\n\n\nfoo:1.5:foo:bar\nFoo' | uniq -s1

### 164: bc # calculator: scale=4\n3-2\n(1.25-1)^0\n1.25+7.3+1.25
printf 'scale=4\n3-2\n(1.25-1)^0\n1.25+7.3+1.25\n' | bc

### 165: expr a & 0
printf 'error 2\nWARN\n1e3:error:b:-3\n10\tb\tFoo\n\n' | expr a '&' 0

### 166: sed -e = -e '2,+1!a new' -e 4,3=
printf 'bar\n\nFoo:zz:2:k=v\n\tzz\t007\t-3\nzz:zz:-3:a:b\nWARN' | sed -e = -e '2,+1!a new' -e 4,3=

### 167: bc # calculator: scale=5\n(7.3)*((0.1)==-2)\n-2\n((10)==1.25)>=3
printf 'scale=5\n(7.3)*((0.1)==-2)\n-2\n((10)==1.25)>=3\n' | bc

### 168: tr -s 0-9
printf 'a:WARN\n9  007\n\nb\n  007  1.5\n  1.5  ab  abc\nx9 k=v A a A\n1e3  x1  abc\n2\t10\tbar\tx10\ta\n' | tr -s 0-9

### 169: expr 10 & 7 | abc
printf '\n' | expr 10 '&' 7 '|' abc

### 170: grep -h -e b[[:alpha:]]f f
printf '\n10 bar -3\nFoo  ab  A  007  x9\n\nb:Foo:b:b\na 007 a\n\n10,zz\nA,foo,error,abc,a:b' > f
printf 'A -3 a\n\nFoo\ta\tab\t\n' | grep -h -e 'b[[:alpha:]]f' f

### 171: wc -l f g
printf 'x9 1e3 zz\nx1\tb\tabc\ta.b\nk=v 007 \n' > f
printf 'x10 a.b WARN 2 zz\nA  A\n-3 x10\nx1\na Foo ab x10\n' > g
printf 'Foo\tk=v\tx1\t1.5\nab:-3::a\n10  WARN  k=v  007\na.b x1\na:b 9 10 b\nzz\n\n\ta\n' | wc -l f g

### 172: cut '-d ' -f1,3 -s f
printf 'bar,a:b,bar\nbar,Foo,x1,1e3\na:b  a:b\nx1:1.5:a:x9\nbar  foo  a:b\nWARN:abc:Foo:foo:WARN\n\tWARN\t2\t\tWARN' > f
printf '\n1e3:WARN:1e3:9:b\n' | cut '-d ' -f1,3 -s f

### 173: tac -
printf 'a.b,x1,a:b,error,ab\nx1\n' | tac -

### 174: diff -U1 f g
printf '10 ab b 10 a\n a.b 007 10 1e3\nx9  error    a.b  k=v\n' > f
printf '10 ab b 10 a\n a.b 007 10 1e3\nx9  error    a.b  k=v\n' > g
printf 'a  error\na,x10,x1\n10\t2\tab\n9,zz,b,x10\nfoo,x9,bar\nzz:foo:a:b\n-3,x1,A,WARN\nk=v b 10\nWARN 1.5\n' | diff -U1 f g

### 175: xxd -p f
printf 'a.b\nfoo a.b foo zz k=v\nerror:WARN:10:9\nx9 WARN abc\nb,a:b,A\n' > f
printf foo,abc,error,a:b,ab | xxd -p f

### 176: head g f
printf 'x10\n\nWARN abc b\n\n\nWARN  bar  1e3  1.5  bar\nb' > f
printf 'zz\n10 WARN 007\nfoo\n1.5:9:A:zz\na:bar\nx1 k=v 10 abc\n1.5:ab:x10:a.b:error\n\n' > g
printf 'A\terror\n' | head g f

### 177: cut -d, -f3,1
printf 'error 9 WARN\nbar x1\n-3 a WARN\nzz\tab\n1e3\t\tWARN\t1.5\t9\nWARN  Foo  x9\nx10 b\n' | cut -d, -f3,1

### 178: tr -cd abc
printf '\na a 007 Foo 1.5\na error foo k=v abc\nWARN\na\n\nWARN zz  bar WARN\n10\nA\tab\n' | tr -cd abc

### 179: tac -
printf 'error\nerror Foo x9 bar\n' | tac -

### 180: tail -n1 g f
printf '\nb:ab:abc::A' > f
printf 'Foo 007 x10 Foo\n\nFoo\n\n-3 abc zz  bar\nFoo:k=v:Foo\n' > g
printf 'x10 ab -3 1e3\n9:a:a.b:bar:\n\nx10 x1 ab 9\n\n' | tail -n1 g f

### 181: nl -v0 g f
printf 'WARN    Foo  -3\nbar\nb\n10:bar:error\na:b:x9:zz:foo\n\n:10:007:k=v:x10\n\nx9  a.b  foo  A\n' > f
printf 'foo a x1 foo\nabc ab\nFoo\t9\ta.b\tb' > g
nl -v0 g f

### 182: tail -n5 -q f
printf 'zz bar a.b b k=v\nk=v  A  ab  error\n\n' > f
printf '\n\n-3 ab\nzz 007 foo x1 ab\n2 A Foo\n\n' | tail -n5 -q f

### 183: awk 'NR > 1 { n = split($0, q, ","); print n, q[1], q[n] } END { print NR, s }'
printf 'x1,WARN,k=v,10\n\nabc b error k=v\n9  bar  10\nA\n' | awk 'NR > 1 { n = split($0, q, ","); print n, q[1], q[n] } END { print NR, s }'

### 184: paste -d:; -s - f
printf 'a\tbar\terror\n 9 1e3\nab:foo:abc\n\nx1 007\nA:x9\n' > f
printf 'bar x9 x1\nerror x1 foo a.b a:b\nzz\n' | paste '-d:;' -s - f

### 185: grep -H -x -e o\(\(\wo1\).\{1,2\}\(a[a-f]\)\?\|.\?0.\)\{1,2\}. -
printf 'x10  1.5  ab  ab\n1.5:WARN:1e3:a\n\nabc\n10 k=v k=v 1e3\n\nab 2\n' | grep -H -x -e 'o\(\(\wo1\).\{1,2\}\(a[a-f]\)\?\|.\?0.\)\{1,2\}.' -

### 186: paste -d:; -d, - -
printf '\nx10\n1.5    1.5  9\nWARN,bar,WARN\nab\tx10\tA\tx10\nFoo\t-3\ta.b\n\nA foo  a:b error\n\n' | paste '-d:;' -d, - -

### 187: tac
printf 10 | tac

### 188: rev
printf 'x1\nA WARN error zz\nx1\n\n' | rev

### 189: hexdump -d -v -v f
printf 'a:b\nerror\tzz\n\nA,zz\n' > f
printf '-3 a:b foo\nbar\nx10  x1  error  k=v\n\na error Foo -3\n10 9 x9\n' | hexdump -d -v -v f

### 190: hexdump -o -s0 -v f
printf 'a:b\n\n2\n\n007,A,-3,2\n10:a:b:k=v:1e3\nb  A\nabc\tA\n' > f
printf '\n10 a.b x9\nx1\na:x1\n' | hexdump -o -s0 -v f

### 191: diff f g
printf 'x10\n\nWARN a:b\n007\n10\n\n error 2\n' > f
printf 'x10\n\n007\n007\n10\n\n error 2\n' > g
printf 'error    a.b  error\n007\tfoo\nFoo,1e3\n\n007  a.b  A  bar  a\nWARN 2 abc\n' | diff f g

### 192: uniq f
printf 'bar\tx10\tWARN\n007:k=v:A:WARN\n\n' > f
printf 'abc  1.5  9    error\n' | uniq f

### 193: head g f
printf 'x10,9,x10\nfoo\tzz\tx1\terror\t-3\n\n 2 9 x10\n\n-3  WARN  9  1e3\nfoo  A  007  k=v  ab\nabc WARN a error a.b' > f
printf 'WARN::zz\n' > g
printf 'WARN\tA\n\n9\n' | head g f

### 194: diff -U1 f g
printf 'Foo x10 10 x9 2\n' > f
printf 'Foo x10 10 x9 2\n' > g
printf 'a:b,x1,,a.b\nk=v\n\na:b\na\n2 k=v\n' | diff -U1 f g

### 195: unexpand f g
printf '\nFoo  foo    k=v  b\n' > f
printf '\nx9 abc WARN\nx9 A a x1 a.b\n' > g
printf '\n' | unexpand f g

### 196: seq -s, 0 12
printf 'b\ta:b\t\ta.b\terror\n' | seq -s, 0 12

### 197: cut -b2-
printf 'a.b\n007 10 9\n1.5  foo\nzz\n9\tfoo\t-3\terror\t\nab:2:a' | cut -b2-

### 198: paste f g
printf '\n' > f
printf '\n' > g
paste f g

### 199: od -c f
printf 'a  a:b -3 a\na:b\na.b\nx10 A 1e3\nFoo\n\nbar\n\n' > f
printf '\n10,10\nzz:x10\nWARN\t1e3\tbar\tWARN\t10\n\n\n1.5  bar  -3  bar\n1e3:1e3:a.b\n' | od -c f

### 200: diff f g
printf '\n\n\n' > f
printf '\n\n\n' > g
printf 'Foo\tb\nbar:9:2:a:b:ab\nab ab\n1.5\tx9\tfoo\n\nx9,ab,a:b,b\nerror\tWARN\nb  bar  9  2  9\nA\n' | diff f g

### 201: fold -w8
fold -w8

### 202: awk '$2 == 10 { $2 = substr($2, 0, 3); print; print NF }' f
printf 'abc:2:x10:10:a\nbar  10  2  foo  a:b\nab\tbar\ta:b\n10\tbar\n\n9\tx9\ta.b' > f
printf '\nk=v,a.b\nk=v,,error,,1e3\nerror  WARN\nabc,Foo,007\nab\n  foo  A\n1.5\tk=v\t007\ta:b\nA\t-3\tx1\n' | awk '$2 == 10 { $2 = substr($2, 0, 3); print; print NF }' f

### 203: wc -w g f
printf ',WARN,a.b,-3,10\n' > f
printf 'Foo ab\nb x1\nA x9 9 1.5\nWARN  -3\na.b\n2\n:zz\n a.b zz bar 007\n' > g
printf '\n' | wc -w g f

### 204: rev f
printf '1e3\n\n' > f
printf '-3,-3,bar,abc\nx1  a.b\nx9:zz:9:b\nerror  x10  error\n\n' | rev f

### 205: awk -F, '/(\.?)?([^[:space:]]{1,2}[a-f]{1,2})0{1,2}/ { printf "%-4s|\n", ("a" ~ /0(o*[^a]|\.*..){2}./) }'
printf 'b\n\n' | awk -F, '/(\.?)?([^[:space:]]{1,2}[a-f]{1,2})0{1,2}/ { printf "%-4s|\n", ("a" ~ /0(o*[^a]|\.*..){2}./) }'

### 206: rev g f
printf 'error k=v\nfoo\nWARN\n\n' > f
printf '' > g
printf '\n' | rev g f

### 207: grep -E -A2 -e [a-f]+o f
printf 'k=v 9 zz\nx1\nerror\nerror\tbar\tA\nk=v\nfoo\tk=v\tFoo\tA\n' > f
printf 'x1 a x9 a:b\n10,1e3\nb\tfoo\ta:b\n  A a.b b\n-3  a.b  x10\n1e3:a.b:2:-3\n  zz  9' | grep -E -A2 -e '[a-f]+o' f

### 208: head -n1 -v -
printf '9\t10\tx1\n' | head -n1 -v -

### 209: paste -s g f
printf '\n' > f
printf '\n9 bar\n\nk=v\tWARN\n' > g
printf 'x1\n007\nabc  1e3\n:bar\nzz  b  x9  x9  b\n1.5\nFoo:1e3:2:x9:x9\n' | paste -s g f

### 210: head -q
printf 'a.b\ta\t9\tWARN\nWARN  1e3\na:b\tx10\tFoo\ta:b\tx10\nA\tx9\t9\terror\nFoo,foo,10,007,A\n\n' | head -q

### 211: fold -w1
printf 'zz zz\nx1:2:x9:b:007\nk=v x9 a.b a.b\nk=v  bar  Foo\n' | fold -w1

### 212: bc # calculator: scale=4\n(10)==10\n((100)-(7.3))>=7.3\n(3)-((7.3)+(0))
printf 'scale=4\n(10)==10\n((100)-(7.3))>=7.3\n(3)-((7.3)+(0))\n' | bc

### 213: nl -s: -w2
printf 'a:b\na:b:foo:10:x1\na:b\tbar\ta:b\nabc,9,k=v,1e3\nbar,foo,zz,x10,ab\n9 10\nab bar a 10 error\nx1  a  a\n' | nl -s: -w2

### 214: bc # calculator: scale=3\n(1.25+7.3)-((0.1)<3)\n(10)<10\n10
printf 'scale=3\n(1.25+7.3)-((0.1)<3)\n(10)<10\n10\n' | bc

### 215: wc -l g f
printf '\nerror  x1  9  k=v  a\nfoo\nerror\n10\n' > f
printf '\nbar Foo a.b abc foo\n10\tk=v\t1.5\tfoo\n1.5\ta:b\ta.b\t9\tab\n' > g
printf '-3::x10:a.b:foo\nk=v 007 k=v\n\n\n' | wc -l g f

### 216: head -c-3 f
printf 'k=v x10 bar\n1e3 9\n007 A WARN k=v\n' > f
printf b:-3:x1 | head -c-3 f

### 217: head -q -
printf 'A WARN 1e3 error\n\n' | head -q -

### 218: expr substr abcdef 1 3
printf 'a.b,Foo,1.5,,abc\n1.5\t-3\tA\tA\ta:b\nabc    Foo  x10  \n10  1.5  abc  error  x10' | expr substr abcdef 1 3

### 219: grep -v -h -x -e . f g
printf 'a.b\nx1\t2\tabc\tx10\tx10\na error WARN abc\n\nb' > f
printf '\n-3:a:b:2:10\n' > g
printf 'x10   foo x10' | grep -v -h -x -e . f g

### 220: rev f g
printf '\n' > f
printf '\nzz,error,9\nx1 a:b\nx9,a,9\nA,007\nWARN  A  2  x10\n' > g
printf '1e3 ab x10 bar 2\nA\nab  error  bar  zz\nWARN\n9:bar:zz\n' | rev f g

### 221: tac
printf '007  x10\nx10\tbar\terror\t2\ta.b\n' | tac

### 222: cut -c1-3 -
printf 'a.b,10,a:b\nx1,x10,abc,9,b\nb b foo zz\n' | cut -c1-3 -

### 223: head -
head -

### 224: od f
printf '' > f
printf 'k=v x1\n007  Foo  -3    9\nzz:1e3\n10  Foo  b  10\n\n' | od f

### 225: od -Ax f
printf 'x9 k=v 1.5\nab\n' > f
printf 'Foo x9 error 10 b\na:b\n' | od -Ax f

### 226: expand
printf '\n' | expand

### 227: head f g
printf '' > f
printf 'bar  007  WARN  A\n1.5 x9 a error b\n\n007  2    Foo  1e3\n\n' > g
printf 'a:b  10\nx9 zz zz\nabc\nb:007:1.5:WARN\n10\ta:b\t9\ta:b\nzz foo a  a:b\nWARN  abc 2 x1\nx1  Foo\n' | head f g

### 228: tail f g
printf 'x9 1.5\n\nab,x9,x1\nFoo,a.b,a.b,x9\nab\n' > f
printf 'b:a.b:-3:007\n10:a:b:foo\na\n\n' > g
printf 'ab\n\n-3\nWARN\ta.b\t\nA  foo  WARN\n1.5:-3:WARN:1.5:error\na:b\n\n' | tail f g

### 229: uniq -u -u f
printf 'x1  bar  007    zz\nFoo:b:a:b:\n' > f
printf 'ab:b:007:a.b\n  10\n9 \n' | uniq -u -u f

### 230: tail -c+2 -c+2 g f
printf 'a.b  007  x9    error\n1.5\tzz\t-3' > f
printf 'a.b k=v 10\n\tx9\nabc\tb\t\tab\t1.5\nbar\nfoo  Foo  b\nk=v,a.b,ab,b' > g
printf 'k=v error 1e3 x1\nbar:error\n1.5 9\n' | tail -c+2 -c+2 g f

### 231: paste -d, -s f
printf '1.5 1.5\n' > f
printf '2\n\n' | paste -d, -s f

### 232: seq -w 0 10
seq -w 0 10

### 233: wc -l
printf '\nk=v,2\nbar bar\n2 2 007 x1 10\n\n\nab x9 a 007\n' | wc -l

### 234: uniq -u -s1
printf 'A x9\nfoo\nabc  abc  abc  x1\nFoo\nab,Foo,1e3,a:b\nk=v,error,abc,10' | uniq -u -s1

### 235: od f
printf 'error:Foo:-3:x9\nbar\n\nk=v  WARN  abc  -3\n,-3,ab,x1\nfoo:a:b:Foo\nA  A\na.b\tab\tWARN\tFoo\tzz\n\n' > f
printf 'ab,a.b,1e3,x9\n\nfoo 2 10 Foo A\n10  9  a  1.5\n2  x1  k=v  abc\nzz\n007,x10\nbar,x1,,x10\n\t1.5\t2\tWARN\n' | od f

### 236: tac -
printf 'foo,error\n,bar\na:b\t\ta:b\n' | tac -

### 237: tr -s [:upper:]
printf 'x1,ab,k=v,zz\na:b  bar  ab  x1  2\n\nx1 a.b 1.5 WARN 10\n\nx9\t9\tFoo\t007\na\n007\n-3,foo,,,error\n' | tr -s '[:upper:]'

### 238: hexdump -d f
printf '10\tzz\tab\tk=v\nbar:k=v:x9\n' > f
printf 'ab:foo:007:1.5\n  a.b  a\n007,1.5\nab error a\nx1\n\nx1  abc\n:9:007:a:b\n' | hexdump -d f

### 239: uniq
printf '\n\n9\tFoo\tb\t\t\n\nx1\n10\nzz\tx10\ta.b\t\t2\n' | uniq

### 240: sed -e $q
printf '1.5\nfoo  2  x10\n' | sed -e '$q'

### 241: hexdump -o -v f
printf '-3 007 zz x1 x10\nzz ab\nx9  foo  x10\n\nx9\tzz\t\t9\tWARN\n\tx1\tx1\tA\n' > f
printf 'k=v 1.5 A\n1.5\nFoo Foo\nx1\tFoo\nFoo,b,1e3,x1\nx9,bar\nx10 1.5 k=v x10 007\n\n' | hexdump -o -v f

### 242: uniq -f1 -u
printf 'a\tFoo\tA\tab\nerror' | uniq -f1 -u

### 243: tac f
printf 'abc 2\n10 x9 1e3 A b' > f
printf 'b\nzz\nfoo:Foo' | tac f

### 244: bc # calculator: scale=3\n1-100\n(3)*(0)\n10
printf 'scale=3\n1-100\n(3)*(0)\n10\n' | bc

### 245: expr 1 / 007
printf '\na:ab:foo\nbar\n WARN\nk=v ab 007 b\n\nerror,a.b,a,1e3\nzz\tWARN\nWARN\n' | expr 1 / 007

### 246: hexdump -d -v f
printf '\n' > f
printf 'x10:10:10:a:b\nab,a.b,9,1.5,007\nb\nk=v  x9  1e3  x10\nx9,k=v,zz,x10,a.b\nfoo,A,error,a.b\na\ta\tFoo\ta:b' | hexdump -d -v f

### 247: paste -s f
printf 'a,x9,b,zz\na.b:bar:bar:x1:k=v\nx9  abc  -3  a.b  foo\n\nx10 k=v 2\nb  b\n' > f
printf 'x1\t2\t007\t-3\nx10 a.b a:b 2 a\n\n-3 9 k=v 007 abc\nFoo  error  Foo\n\n\n' | paste -s f

### 248: hexdump -b -n20 f
printf 'bar:2\nk=v,a.b\n' > f
printf '\nfoo,ab,9\n\nbar:foo:1.5\nx1:zz:x9\n\nzz\n1e3,10\nerror 10\n' | hexdump -b -n20 f

### 249: unexpand f g
printf 'a\n\nab,error,b,x1\nx9\n\n1.5 zz 1.5 foo' > f
printf ' 10  A\n\n' > g
printf '-3:error:bar:1e3\n007:a:9:9:a:b\na.b:WARN:abc\n9 x1 x10\n1e3  k=v  007  9  -3\n' | unexpand f g

### 250: paste f
printf '\nerror\t1.5\t2\t\ta\nk=v x1 1e3\na:b\nWARN x1 bar\n\nk=v,2,x9\n1e3:Foo:bar\nfoo\n' > f
printf 'x9 abc\n\nab  WARN\nx10:a:b:x1:error\nx10 Foo\n1e3,\na.b x9\na,2\nk=v' | paste f

### 251: awk '-F[ :]' '{ printf "%d\n", NF } END { print NR, s }' f g
printf '\n' > f
printf 'k=v  1.5  a:b  WARN\n9 10\n10:\nx9\tfoo\tFoo\tbar\tx9\n-3\n' > g
printf 'x9,x10,error,abc,A\nerror  2\n007,x10,a:b\n' | awk '-F[ :]' '{ printf "%d\n", NF } END { print NR, s }' f g

### 252: bc # calculator: scale=3\n((0)<100)+(.5*100)\n3\n((2)^4)%((1.25)^0)
printf 'scale=3\n((0)<100)+(.5*100)\n3\n((2)^4)%%((1.25)^0)\n' | bc

### 253: diff f g
printf '10\nzz\t1.5\t10\t1e3\t\n1e3,bar,bar,a:b,ab\n\n10\nFoo a:b foo a WARN\n10,9\n1.5:1e3:b:x1:x1\na 1e3\n' > f
printf '1e3:a:k=v:9\n' > g
printf 'zz\n\na.b,x10,10,a:b\n\nx1:foo\n' | diff f g

### 254: grep -e \(\(a\)\(\..\)\{1,2\}.\+\)\{1,2\}a f g
printf '\n' > f
printf '1.5,A\nabc:foo:foo:a:b\n1e3 a b\n1.5\nab,a:b,1e3,-3\nx10\nab\n\n' > g
printf 'b  10  a:b\nWARN    Foo  a\nerror:1.5:bar:x9:zz\nb 1e3 a:b 10 007' | grep -e '\(\(a\)\(\..\)\{1,2\}.\+\)\{1,2\}a' f g

### 255: awk '/\w+1/ { $2 = toupper("10"); print; print NF } END { print NR, s }' f g
printf 'Foo 9\n10\tb\n  -3  x10  zz  \nx1,9,1.5\nFoo\n' > f
printf '\nerror A 9\n\n007  zz  error\n' > g
printf 'b x10 1.5\nb\nzz\tx10\ta:b\n' | awk '/\w+1/ { $2 = toupper("10"); print; print NF } END { print NR, s }' f g

### 256: tail -v
printf 'bar\n\n' | tail -v

### 257: tac f g
printf '\nabc,a,error,1e3\n-3:ab\nx10\n\n' > f
printf '9 bar a 1.5 -3\n007:x1\n007,a.b,x1,x1,9\na Foo A a.b\na b\nzz,a,zz\nFoo zz -3\n\n' > g
printf 'x1 zz 1.5 x9\n\n' | tac f g

### 258: tail g f
printf 'x1:k=v\n\n' > f
printf '\n' > g
printf '007 007 -3 1e3 bar\nabc:foo\n1.5\n' | tail g f

### 259: cmp -l f g
printf 'WARN:007\nbar x10\n1.5\tk=v\nx10    9  error  1.5\n\n\na\n' > f
printf 'A  zz\n\n\nx9\t1e3\tab\tx1\n007\n' > g
printf '1e3  x9  error  x9\n10 error ab x1\nerror  9\nbar,x1,Foo\n1e3 a:b WARN\nFoo\tab\tzz\n' | cmp -l f g

### 260: diff f g
printf '\n' > f
printf 'bar\t10\tab\tbar\nFoo 10 x10 1.5' > g
printf 'b\nFoo k=v 007\n' | diff f g

### 261: paste g f
printf '10 a.b 9\nWARN\n2  x10  a  ab  b\nzz' > f
printf '10 a.b 9\nWARN\n2  x10  a  ab  b\nzz' > g
printf '\n' | paste g f

### 262: expr length 9
printf 'ab a.b\n\nx9\n' | expr length 9

### 263: cmp f g
printf '\nx1 k=v\nk=v\tzz\tk=v\nFoo\t007\nx1 foo 007 a:b 007\n\n1e3 b zz\n' > f
printf 'k=v\n' > g
printf '\n' | cmp f g

### 264: cut -c1 g f
printf 'error error b\n007\nzz x10 WARN Foo a\nbar,abc\n\n10\n' > f
printf '\na.b,ab,zz,-3\n\n1e3\n,zz,-3,x9\n007:1.5:error:1.5\n9 bar k=v b\n' > g
printf 'abc  error  foo  a\n\n10:k=v\nfoo x10\nabc\n10\tx10\tabc\t10\n\nk=v\n\n' | cut -c1 g f

### 265: od -x f
printf 'A,zz\nx1 a.b a 2 a.b\n1e3 a.b \n\na:b:abc:x9:1e3\n9  1e3  b    zz\n007\n007 k=v x1 10\n' > f
printf 'abc 1e3 WARN\n' | od -x f

### 266: nl -w3 f g
printf 'A:::WARN\n1.5 9 a:b foo foo\nFoo foo bar 10 007\nbar\tA\terror\tbar\tWARN\n\n007:k=v:bar:abc:zz\na.b:Foo:10:a.b\nA,9' > f
printf '10  foo 2 a\n\n-3 a.b a:b bar\n 2 abc error\n\n\nb\t\ta\tab\t1.5\na.b  error  WARN  x10  10\nabc:1e3:007\n' > g
printf 'error -3\nb  error  ab  -3  zz\n' | nl -w3 f g

### 267: cmp -s f g
printf 'ab a.b ab  007\n\n-3 1.5 a:b 1.5 x1\n\n\n' > f
printf '\nbar 1e3 -3 a.b\nb\n10 2 foo Foo\n' > g
printf '\na:b  b  a  a  x1\n\n' | cmp -s f g

### 268: expr -3 & 7 | 1
printf '\nx1 ab x9 2\nFoo:1.5:Foo:a.b\n1.5,10,007,WARN,-3\n' | expr -3 '&' 7 '|' 1

### 269: cmp -l f g
printf 'a:b  x10  a  abc' > f
printf 'foo\tx9\t007\terror\n\nzz:x9:ab\n10  1e3  x1  b\nk=v\n1e3 k=v\nk=v:-3:x1:-3\n' > g
printf 'k=v 2 x9 10\nzz  x1  1e3  ab  -3\na:b:1.5:zz:bar:-3\nx1:x9:Foo\n\nbar  1e3  zz  \n\n007,x1,2\n' | cmp -l f g

### 270: tr -c a-z _
printf '\n\nbar\tzz\t1e3\t1e3\terror\n10\tx10\ta\nWARN a:b 1e3 a:b zz\nab abc A WARN x9\n\nzz:WARN:-3:1e3\nx10 1e3 1.5\n' | tr -c a-z _

### 271: nl f
printf '\nzz 007\nFoo 1.5 1e3 WARN\n007 Foo k=v 10\nb abc x1 x9\n\n' > f
nl f

### 272: unexpand f
printf '' > f
printf 'a abc bar\nbar WARN 1e3\nfoo\n2  b\nx1\nx9 a:b\n1e3\t1e3\ta.b\tabc\nFoo 007 ab\nx10 zz ab abc WARN' | unexpand f

### 273: sort -s f g
printf '\n' > f
printf '\n1e3,Foo\nk=v,a\n' > g
printf 'A,a.b,x9,9,x9\n' | sort -s f g

### 274: grep -v -m1 -h -e \.\(.\)\(o*.\+\)\?
printf 'foo,a.b,b,9,x1\nA A\n' | grep -v -m1 -h -e '\.\(.\)\(o*.\+\)\?'

### 275: expr a:b : [ab]\..
printf 'zz  abc\n' | expr a:b : '[ab]\..'

### 276: paste -d:; f g
printf 'x10  x10  WARN  a.b\nab x1 ab A\nabc:foo:-3:10\n\nbar,x1,ab,ab,foo\n' > f
printf '\nb\nx1  1.5  error  1.5\na:b a.b 007 9\nx10 error\nabc,b\n1e3\terror\t1.5\nzz:x9\nfoo bar a:b 1e3\n' > g
printf '\n' | paste '-d:;' f g

### 277: hexdump -c f
printf 'foo k=v abc 2\nWARN 10 k=v\n2 k=v\nb:x9\n1e3\tzz\ta\n\n007 9 b\n007\t2\t007\t2\ta\n' > f
printf 'abc 10 k=v bar k=v\n1e3,b\n10 2 -3 zz 1.5\nzz,-3,x1,b\n\na,bar,,a.b,foo\n' | hexdump -c f

### 278: diff f g
printf 'abc x1\nk=v:a:1e3:ab:abc\nA\tFoo\t1e3\t\tabc\n' > f
printf '\n' > g
printf 'b\n\nWARN\nerror 9\n' | diff f g

### 279: xxd -p -p f
printf '\nk=v,A,2,ab,A\n' > f
printf '\n' | xxd -p -p f

### 280: seq -w 8 1 10.5
printf 'error k=v foo\n9 1e3 x9 1e3\na.b:bar:Foo:k=v\n1.5  a  b  a.b\nb  10\n\nbar  -3  Foo  2  ab\n1e3  a:b  foo  x9  1.5\n' | seq -w 8 1 10.5

### 281: expr 007 = ''
printf 'WARN\n\nWARN,x1,a:b,error,1.5\na foo\n\n\n' | expr 007 = ''

### 282: xxd -p -p f
printf 'a.b,1.5,A,WARN\n\n' > f
printf '007\t2\tx10\t10\t1.5\n' | xxd -p -p f

### 283: tac g f
printf '  a  error  bar\nbar -3\nerror\nerror x1\nerror,A,Foo,007\nx9\na  A  abc  ab\nb,x10,2,zz,x1\n' > f
printf 'b,k=v,a,x9,A\nk=v\nk=v\nFoo\terror\tabc\n' > g
printf 'b\nx1 1.5 zz\nerror,A\nb,ab\nx9,a.b\nx9 foo\na 2 x9\nx1\nx10:a:b\n' | tac g f

### 284: head -n1 f g
printf 'a.b\nab\tWARN\ta.b\tbar\tWARN\na:x10\n1e3:x1:ab\n' > f
printf '1e3\n\n\n\n9  -3  9\n2 x9\n' > g
printf 'b k=v x10\na:b 1e3 k=v\n' | head -n1 f g

### 285: wc -c -m f
printf 'bar\na.b\na\n9  10  x10  -3  abc\nWARN\tbar\tFoo\n' > f
printf 'b:bar:x10\n' | wc -c -m f

### 286: grep -e ^\w.*$ -
printf 'b\na.b,1.5,10,-3,-3\n,a:b\n\nx1\tk=v\tfoo\tzz\tfoo\na.b,foo\nabc \n' | grep -e '^\w.*$' -

### 287: rev f g
printf 'a:b  k=v  10\n9 2\na\t-3\n1.5\n007\n10\t-3\tx9\nx9,k=v\nx1  zz  ab\n' > f
printf '\n' > g
printf 'x9\n007  error    -3  a\n' | rev f g

### 288: cmp -l f g
printf 'x9\n007\nx9\tbar\ta\n\nerror\n1e3:2:2\nx10  ab  x10  b  WARN\na:b  k=v  2  1.5  WARN\nb,1.5,k=v\n' > f
printf 'x9\n007\nx9\tbar\ta\n\nerror\n1e3:2:2\nx10  ab  x10  b  WARN\na:b  k=v  2  1.5  WARN\nb,1.5,k=v\n' > g
printf 'foo,abc,-3\n x10\nabc\n9\nk=v:-3\nab:zz:error\n1e3:1.5:b\nx10:x10:error:bar\n' | cmp -l f g

### 289: nl g f
printf 'x1  007  a.b\n9  k=v  bar\nbar\nb,a,zz,a:b,x1\nb:foo:x9:x9\nx1:x10:1.5:Foo\nb  k=v' > f
printf '\n' > g
printf '\n' | nl g f

### 290: xxd -p f
printf '\nFoo\n\nab\t\tx9\ta:b\tWARN\n\n' > f
printf '1.5\tA\tzz\ta:b\t\nA  error\nbar\n' | xxd -p f

### 291: seq -s, 2
printf 'a:b,A,1e3,10\nA 2 WARN 10\nerror\n' | seq -s, 2

### 292: awk -F, '!seen[$1]++ { if (NR % 2) print $1; else print $NF } END { print NR, s }' f g
printf '\n' > f
printf 'x1 2\n\nx10,x10,k=v\n' > g
printf 'b\nk=v -3 9\nWARN\tfoo\ta\n' | awk -F, '!seen[$1]++ { if (NR % 2) print $1; else print $NF } END { print NR, s }' f g

### 293: grep -E -H -e (..){2}(\.){1,2} f g
printf x9 > f
printf '\nab\n2 foo WARN x9 k=v\n1e3 a 9 WARN zz\n  x9  a.b\n' > g
printf '-3\n' | grep -E -H -e '(..){2}(\.){1,2}' f g

### 294: seq -s, 3 5
printf '\n-3,x1,007\n\n\nerror\terror\tk=v\tk=v\nzz\n\n1e3,x10,x10,k=v,zz' | seq -s, 3 5

### 295: cut -c1
printf '\n1e3 WARN bar\na.b\tbar\tab\t2\tWARN\nfoo  x9  a\nk=v\nzz 007 10\n' | cut -c1

### 296: paste -s -d, f g
printf 'x1:x1:WARN:WARN\nFoo  -3  10  9' > f
printf '\nzz bar ' > g
printf 'a.b  Foo  10\nfoo\tbar\tFoo\ta\nx10 bar a\n007:-3' | paste -s -d, f g

### 297: sort '-t ' f
printf 'b\tab\tx10\t2\t-3\n\nWARN foo a.b a a.b\nzz bar bar x10 k=v\n\nfoo\na:ab:x9:10\nFoo\n' > f
printf 'k=v\ta\terror\n1.5,1e3,007\n1.5:ab:x1:9:2\nb:9:A:1e3\n9  A  ab  1e3  \n' | sort '-t ' f

### 298: seq -w 5 10
printf '\n007  x10  x1\n\n007 a:b 1e3\n\nab \n' | seq -w 5 10

### 299: od -v -x -Ad f
printf 'ab\nfoo WARN\nerror,1.5,k=v,x10\n\n9  abc  10  x9\n1e3 WARN\nWARN\n2:9:' > f
printf 'x9\n2\n9,007,007,x10\nab\n' | od -v -x -Ad f

### 300: head -q -
printf '-3\t1.5\ta:b\tb\n  \na:1.5:a.b:abc\n1.5  1e3  1.5\nA:2\nzz\nA\t9\ta\tab\n10\tb\n' | head -q -

### 301: head -v g f
printf 'x1,,x1,error,2\n2\n' > f
printf '' > g
printf 'a.b\ta:b\t9\tx1\nWARN a 007\n1.5:error:2\nfoo abc abc 1.5 x10\n' | head -v g f

### 302: tr -s 0-9
printf '\n' | tr -s 0-9

### 303: sed -e 3,2= -e $!y/abo/XYZ/ -
printf 'b Foo\nx9,a.b\na:b\tWARN\tWARN\ta:b\nFoo 007 x9 x10\n9:1e3:x1\n2 a:b k=v x1\n' | sed -e 3,2= -e '$!y/abo/XYZ/' -

### 304: od -j0 -An f
printf 'Foo\n' > f
printf '\n' | od -j0 -An f

### 305: awk '/a.?.{1,2}/ { $2 = ($NF < x); print; print NF } END { for (k in c) print k, c[k] }' f g
printf '\n' > f
printf 'bar 007 x10\n-3 error x10\n\n10,,zz,\na,9,\nx10,Foo\n' > g
printf 'x10  a.b\nabc\t007\t9\ta.b\t10\nA WARN 2 A\n' | awk '/a.?.{1,2}/ { $2 = ($NF < x); print; print NF } END { for (k in c) print k, c[k] }' f g

### 306: nl f g
printf '1.5 Foo k=v\na:b abc\nabc\tb\ta.b\t-3\ta\n' > f
printf '1.5 Foo k=v\na:b abc\nabc\tb\ta.b\t-3\ta\n' > g
printf '2,9\nerror,-3,1e3,a,ab\n\n\nx10  k=v  -3  a:b  bar\n' | nl f g

### 307: nl -s: g f
printf 'WARN\n\n007\nbar\nWARN x1\na:b::zz:10:10\nfoo  a:b\n' > f
printf 'x1:error:x9:a.b\n\nabc A 2 bar\n\n -3 9 9\n\n10  zz  Foo  b\nfoo:zz:WARN\n9\n' > g
printf 'x1  a\nerror  9  zz  a:b  A\nWARN\t-3\na.b\n' | nl -s: g f

### 308: od -Ad -N3 -w8 f
printf '\n007 k=v\n007 ab error ab\nzz,b,WARN\n' > f
printf 'abc  1.5\n\nx1  10  WARN  2  Foo\nerror -3 WARN\n\n' | od -Ad -N3 -w8 f

### 309: unexpand g f
printf '2  foo  Foo  a:b  A\nA\nx1  x10  error  k=v  WARN\n\nA\n1.5\tx1\t1e3\tbar\n-3\n' > f
printf '\n' > g
printf 'Foo\nbar,10,zz\n' | unexpand g f

### 310: tr -s [:punct:] 0-9
printf '9 Foo x1 abc WARN\n\nzz\t1e3\tx9\nabc  abc  error\n\n\n1e3,a:b\nx1  1e3\nzz:x1:x1\n' | tr -s '[:punct:]' 0-9

### 311: unexpand
printf '\n\n-3\nFoo,9,Foo,a.b\n' | unexpand

### 312: tail f
printf 'WARN\nab,a:b,ab,a.b\n' > f
printf 'x1:10:bar\n' | tail f

### 313: sed -e s/\./[&]/ -e $!P -e /f/,1p f g
printf 'a.b\n\n\n007\n' > f
printf 'a.b\n\n\n007\n' > g
printf 'a.b  x1  Foo  9\na  1.5 abc\n' | sed -e 's/\./[&]/' -e '$!P' -e /f/,1p f g

### 314: sed -E -n -e '/1/,/0/a new' -e /o.\{2\}/p
printf 'A  a:b  Foo\nA x10\n1.5\tab\t9\terror\tFoo\n10,error,foo\nx10 2 x9 WARN 007\na:b\tx10\tWARN\tzz\n' | sed -E -n -e '/1/,/0/a new' -e '/o.\{2\}/p'

### 315: hexdump -C -v -s0 f
printf 'A  x10\nx10 ab 9\n1e3  error  b  a.b\nWARN  9 1e3\nabc  bar  1e3  k=v\nx10,1e3,x9,a,-3\na:b' > f
printf 'A:bar\n007\tabc\t-3\t1.5\na:b\nA:abc:bar:a:b:1.5\nA  a:b  007  007\nx9\nzz error \n\nb,k=v,bar\n' | hexdump -C -v -s0 f

### 316: cut -d: -f1,3 f g
printf '-3 10 k=v 9 b\nx9  WARN\nWARN\n\n' > f
printf '1e3:error:abc:b:007\nabc\n1.5 1.5 x9 zz\n\n9\t-3\nab  a.b  a:b\n' > g
printf '10\nx1 zz x10\nFoo 1e3 -3 b b\n' | cut -d: -f1,3 f g

### 317: od f
printf 'b:Foo:a:b\nA\tabc\ta.b\tk=v\nabc\t1e3\t1e3\ta:b\tk=v\nx1  1e3 error 007\na\n' > f
printf 'k=v  a.b  ab\n\nbar A abc\nbar,10\n' | od f

### 318: cut -b4,2 -
printf '1e3,bar\nabc 007 foo k=v x9\n' | cut -b4,2 -

### 319: expr x9 : ..\(\(o[a-f]*\|.*[^[:space:]]*\)\+\(.\?[0-9]0\{2\}\).\)
printf '1e3:A:1.5\nzz\tbar\ta\ta.b\nA x1 WARN\n' | expr x9 : '..\(\(o[a-f]*\|.*[^[:space:]]*\)\+\(.\?[0-9]0\{2\}\).\)'

### 320: wc -m -c f
printf '-3\n1e3,foo,1.5,007\nx10\n2 9 b\na:b  9  zz  9\n' > f
printf 'bar\t1.5\t007\nx9\tab\tWARN\tabc\n10\ta.b\t9\na foo b 9 A' | wc -m -c f

### 321: fold -w1 f
printf '\nerror ab Foo\n9:1e3:WARN:-3\n' > f
printf '\n' | fold -w1 f

### 322: xxd -p f
printf '\n' > f
printf 'ab a\n' | xxd -p f

### 323: rev
printf '\n' | rev

### 324: expr substr abcdef 5 3
printf 'ab error\n' | expr substr abcdef 5 3

### 325: sort -
printf '\n' | sort -

### 326: tac -
printf '\n' | tac -

### 327: xxd -l20 f
printf '\nx9 10 WARN\n007  2  9\n1.5 b\n' > f
printf '\nerror\n' | xxd -l20 f

### 328: sed -E -e /o/,4= g f
printf 'b  007  ab\n' > f
printf '1.5 WARN 1.5 bar a.b\nx1:2::Foo:ab\n10 -3\n\n\n' > g
printf 'k=v  abc\nFoo  1e3  a.b  ab  x1\n2\tzz\n' | sed -E -e /o/,4= g f

### 329: uniq -u -f1
printf 'Foo\ta:b\t-3\tabc\n-3,1e3,-3,ab\nabc 10 error\n foo Foo\na' | uniq -u -f1

### 330: expr 7 <= 007
printf 'x10:a.b:a.b\n\nzz a:b 2 a.b\n\n\nab  Foo  007\n' | expr 7 '<=' 007

### 331: diff -w f g
printf 'ab:zz\n2\t\tx10\nab\tx1\tfoo\t-3\tx1\nabc\tA\n\nx9:error' > f
printf 'ab:zz\n2\t\tx10\nab\tx1\tfoo\t-3\tx1\nabc\tA\n9\nab:b:Foo:1e3' > g
printf 'WARN\nabc' | diff -w f g

### 332: tail
printf 'b\tx10\n' | tail

### 333: tail -q -
printf 'zz  b  zz  foo\n1e3 Foo\nx1\tWARN\tzz\tk=v\nab 10 -3  WARN\nx1\tWARN\t2\tb\n1.5:ab:9:a.b:abc\n' | tail -q -

### 334: tac
printf '1e3\n1e3\nfoo foo\n10\t-3\tx1\terror\n10\n' | tac

### 335: cut -d, -f2-3,5 -s g f
printf 'a.b\nx1 Foo 2 007 9\n9 zz abc a.b a:b\nb  x9    a:b\nA bar 007 b a.b\nx10\t-3\tb\tfoo\n' > f
printf '\na\tx9\nA,a:b,-3,-3' > g
printf 'a:b\nzz:10:007:Foo:x10\n-3 k=v A 007\nab 2 a.b Foo a.b\nFoo,x10,bar\n2:1e3\n' | cut -d, -f2-3,5 -s g f

### 336: hexdump -d f
printf '-3\na:b\tx9\tk=v\nx10 9 a:b k=v\nabc 10 007 10\nab  9\n10,zz,x9,WARN,WARN\nabc:a.b' > f
printf 'a.b,1.5,bar\nbar\tb\t10\nerror  ab  a  WARN\n\n' | hexdump -d f

### 337: paste g f
printf '\n\n-3::a:-3\n1e3 abc 9 x10\n1e3\tWARN\nk=v,x1\n\n\n1e3\n' > f
printf '\n' > g
printf 'A:b:WARN:x1\nerror,A\nk=v\t9\tA\nk=v:Foo:9\n1e3,Foo,2\na:b\n' | paste g f

### 338: od -o -x f
printf 'A 2 x10\nA\t1e3\tFoo\ta:b\terror\n-3  10  x1  a  a.b\n\n' > f
printf 'zz 2 x10 b a\n-3\nerror\t\t-3\n-3  a  1e3  k=v  1.5\n9\n' | od -o -x f

### 339: expr bar : \(\(\.\+\|.f\)\(:[ab]o\)[a-f]\)\?
printf 'foo b a A WARN\n1.5,10\n1.5  Foo  x1  k=v\n10:A:error:abc\n10 A zz k=v -3\nA  10\nx9\nabc,A\n' | expr bar : '\(\(\.\+\|.f\)\(:[ab]o\)[a-f]\)\?'

### 340: diff -w -U1 f g
printf '\n' > f
printf '\nFoo  007  foo  a.b' > g
printf 'abc:1.5:9:1.5:\n1.5,1.5,WARN,x1,-3\n007,A,ab,1e3\n\n\nWARN,Foo,x10,9,x9\n,a.b,x1,1.5,zz' | diff -w -U1 f g

### 341: paste -s -s f
printf '\n' > f
printf ' x1  b abc\nx10 007\nab  1.5  \n007 x1 abc x10 10\n\n\nbar,x10\nabc ab a:b 1e3\n007  \n' | paste -s -s f

### 342: wc -w -
printf 'a:b\n\nbar\nx10  1.5  ab\n' | wc -w -

### 343: cut '-d ' -f2 g f
printf 'a:b  zz  a\nk=v:a.b:007:zz:1.5\n\n9:x10\n007:zz:1.5\n' > f
printf '\nb  abc  abc\na.b\tx9\t1.5\t1.5\tWARN\nzz ab 1e3  foo\n\n10 ab\na  abc  error\n-3:Foo:1.5:9\n' > g
printf '10\nk=v\t\tA\nabc ab 10 2 A\nerror A\n' | cut '-d ' -f2 g f

### 344: grep -F -H -m1 -e a g f
printf 'x9 abc 10\na.b\n007,007,A,A,\n abc\n' > f
printf '' > g
printf '\n-3,1e3,a:b,foo\n' | grep -F -H -m1 -e a g f

### 345: seq -w 4 7
printf '2\nx10 b\nbar:1.5:a:b:b\nbar ab error -3 x9\n10:foo:b:10:1e3\na:b\nerror\tWARN\tab\n' | seq -w 4 7

### 346: fold f
printf 'foo 10 1.5\n10:x1:ab' > f
printf '\n' | fold f

### 347: cmp -s f g
printf 'WARN\tabc\nx9,foo\na:b\tWARN\t\nab a:b ab\nk=v a\nabc x10 10 WARN 007\n' > f
printf 'b error' > g
printf 'x10,bar,2,A\nab k=v k=v ab' | cmp -s f g

### 348: nl -w2 -i2 g f
printf '' > f
printf 'a:b k=v zz b -3\nx10\n2 x9 k=v\n1e3 error\nA\n' > g
printf 'b  zz  2    abc\nerror  WARN  b' | nl -w2 -i2 g f

### 349: expr a : x\?\(\(b[ab].\{1,2\}\):.\)
printf 'ab\tA\t-3\n' | expr a : 'x\?\(\(b[ab].\{1,2\}\):.\)'

### 350: expr ( 1 + '' ) * 2
printf '\n9 k=v zz abc \n\n007:k=v::x9:a:b\nx1\nx1 007\nx10,1.5,bar\nbar\n' | expr '(' 1 + '' ')' '*' 2

### 351: tail f
printf 'a error\n\nFoo\n\nFoo\nab\nFoo x10\n' > f
printf '\n' | tail f

### 352: fold -b
printf '\nx1  a  -3\n\n007  9  A  1.5\nWARN abc 1e3\n\n2 x9 1e3\nx10\n' | fold -b

### 353: tac
printf 'abc ab foo k=v\n\n\n2  k=v  zz  9\nWARN,b,a.b\n\nab\t007\na:b:a:b:2:x9\n' | tac

### 354: xxd -s1 f
printf '\nzz  9  Foo  k=v\nx9 ab x9 k=v bar\nWARN:foo\nbar,Foo,10,a:b\n2\n-3\t1.5\ta:b\tx10\nFoo,1.5,2,a:b\n9 k=v' > f
printf '10  x9  2  007\nx10\tzz\ta.b\na:b\tk=v\nk=v\n\nx1  Foo  k=v\n-3  error  9  a:b\n' | xxd -s1 f

### 355: expr substr abcdef 1 1
printf '10 a:b k=v x9 a\nabc\tx1\t-3\nerror,zz,-3\nx10  bar  9  a.b  x10' | expr substr abcdef 1 1

### 356: cut '-d ' -f1 -
printf 'bar x1\n\nabc foo b\n\n\nabc x9\n' | cut '-d ' -f1 -

### 357: paste -s -d:; - -
printf 'error:error\n\na:b,foo,abc,error\nzz  b  -3  10  x10\n\nbar  zz  x1  k=v\na.b,error,abc\n007\n' | paste -s '-d:;' - -

### 358: tr abc a-c1
printf 'A,1.5,x10,k=v\n2\nFoo:x1:foo\nzz\n10  x1  bar  \na,foo,007,b,error\nk=v  9  -3  k=v  -3' | tr abc a-c1

### 359: xxd -p -p f
printf 'b,b,007,k=v,foo\n\nFoo ab bar 10\n\n' > f
printf 'x10  a.b\n\tb\t007\terror\tfoo\n007 9 x9\n\n' | xxd -p -p f

### 360: cmp -l f g
printf 'abc\nb\t-3\t2\tFoo\tzz\n\n ab 007\n2  a:b    ab\n' > f
printf 'abc\nb\t-3\t2\tFoo\tzz\n\n ab 007\n2  a:b    ab\n' > g
printf 'foo:x10:ab:\nx10\nx10\na\ta\tfoo\nabc zz k=v -3 WARN\n' | cmp -l f g

### 361: seq -w 10
printf '\n' | seq -w 10

### 362: grep -E -w -e .* f
printf 'A:Foo:zz\n2:1e3:-3:1.5\n2' > f
printf 'error error 1.5 10\n10\n' | grep -E -w -e '.*' f

### 363: od -w4 -tx1 f
printf '-3  a  b\n\nk=v\tA\t-3\n' > f
printf 'k=v\ta:b\t007\n1.5\n9:zz:foo\nfoo,x10,WARN,k=v,foo\n\n' | od -w4 -tx1 f

### 364: bc # calculator: scale=3\n0.1\n(7.3)*(0)*10\n((2)%(10))-((0.1)==0.1)
printf 'scale=3\n0.1\n(7.3)*(0)*10\n((2)%%(10))-((0.1)==0.1)\n' | bc

### 365: head -v -v f g
printf '1.5,a:b,x1\nx10 1e3\nabc,WARN\n2\tx10\n' > f
printf '1.5,a:b,x1\nx10 1e3\nabc,WARN\n2\tx10\n' > g
printf 'a\nbar\t007\t-3\tab\nx10 9\n2,Foo\n' | head -v -v f g

### 366: uniq -w2
printf '007\n-3  A  x10  x9  1.5\n\n\nfoo  -3\nk=v:b\n' | uniq -w2

### 367: unexpand -t2 g f
printf 'bar,a.b,a,a.b\nx10\nbar\tab\t007\tzz\tx10\na,error,error\nbar\tx1\t1e3\ta\t-3\nA,ab,a.b,x9\nWARN,zz,x1,a.b,a.b\n007:a:b:WARN:-3\nab foo\n' > f
printf '10 x10 zz\n' > g
unexpand -t2 g f

### 368: seq -s, 8 0.5 10.5
printf 'a:b error bar zz a\nx10\tfoo\tbar\tWARN\tx9\n' | seq -s, 8 0.5 10.5

### 369: uniq -i -i
printf 'b\n2  \na:b,2,1e3,k=v\n-3:bar:2\n' | uniq -i -i

### 370: unexpand f g
printf 'a\t9\n' > f
printf 'A,a:b,007,bar\nabc 10 9 foo 9\n' > g
printf '\na.b\n' | unexpand f g

### 371: paste -s -s - -
printf '\n1.5\ta:b\n' | paste -s -s - -

### 372: cmp -l f g
printf 'a.b:WARN:a:b\nx10\nk=v,b,bar,1e3\n\nWARN,A,x10,2\n\nab b A\n' > f
printf 'a  10  k=v\n\n-3,abc\nabc  2  x10' > g
printf '\na:Foo\n-3\t007\tFoo\tA\t\n-3\t007\t1e3\t1.5\t2\nFoo,-3\n' | cmp -l f g

### 373: grep -E -w -i -e .{2} f
printf '\n' > f
printf 'b  a.b  WARN  x1  \na bar ab b\nx10:007\nFoo  x10  x9\nA abc  x9 A\nzz 007 ab x1\n007  9\n' | grep -E -w -i -e '.{2}' f

### 374: sed -e 1,+2d -e 2,+1P -e $p f
printf 'foo Foo a ab x1\n10 Foo 2 1e3 a:b\n2\n\nx10:x1:1.5' > f
printf '2\nx10  ab 1.5 9\n2,10\nfoo\tWARN\terror\tb\t-3\nerror:1e3:x10:k=v:x9\n' | sed -e 1,+2d -e 2,+1P -e '$p' f

### 375: cut '-d ' -f-2 -
printf 'bar\tab\ta\tzz\nWARN 10 bar a a\nx9\n' | cut '-d ' -f-2 -

### 376: rev -
printf 'abc\n\n-3 A 10\n' | rev -

### 377: hexdump -b -v f
printf 'x10:foo\n' > f
printf 'a:error:a:zz:k=v\n\na:Foo\n' | hexdump -b -v f

### 378: grep -l -C1 -e o f g
printf 'b\n1.5 1.5\nx10:k=v:-3\n10 x9 k=v\na' > f
printf 'foo\nk=v\n1.5,1.5,2\nabc 2 a.b\nx1\n' > g
printf '\n007 1.5\nx9\nx1,a:b,ab,k=v,a:b\n\n1e3 a x1 a:b 9\n' | grep -l -C1 -e o f g
echo "exit $?"
cat * 2>/dev/null

### 379: tr -s 0-9
printf '\nk=v abc\nabc:abc:-3:a:b\na:b zz A -3\n\n' | tr -s 0-9

### 380: cmp -s f g
printf 'k=v x10 WARN bar\nx1\nk=v\nb,zz\n10:-3:Foo\nerror,1e3\n007\t2\n\n' > f
printf 'A,2\nzz\tabc\tFoo\n 10\na.b\n\nfoo,b,abc\nx1 WARN bar a.b\n9:x9\nerror:ab:1.5\n' > g
printf 'ab\nab\nFoo\na.b,x1\n\nWARN\t9\t2\tzz\tabc\n\nabc\nerror  x9  9  bar\n' | cmp -s f g

### 381: seq -s, 2 6
printf 'bar abc 9 x10 1.5\nA\n\n007 x1 foo x9 10\n9,-3,2\nerror x10 a.b\nx1:k=v:x1\n' | seq -s, 2 6

### 382: seq -s, 2 4
printf 'abc\nbar ab x9 x1\na:b\t1e3\n' | seq -s, 2 4

### 383: expr ( 7 + a ) * 2
printf 'abc ab A x10\n:a:WARN:10\n007 10 9 2\n-3 x9 bar ab\nx9\tx9\tk=v\nx1,A,x9,x10,error\nabc\t1.5\ta.b\tx10' | expr '(' 7 + a ')' '*' 2

### 384: bc # calculator: scale=4\n(100)/((.5)^3)\n(-2+0)==3\n100
printf 'scale=4\n(100)/((.5)^3)\n(-2+0)==3\n100\n' | bc

### 385: fold -w5 -s g f
printf 'a bar\n1e3 foo ab 2\nabc  a.b  error  abc\nabc,1e3,ab,abc\n' > f
printf 'a bar\n1e3 foo ab 2\nabc  a.b  error  abc\nabc,1e3,ab,abc\n' > g
printf 'x1\n\nFoo,x1,zz,x1,a:b\n' | fold -w5 -s g f

### 386: tail -n2 -q f
printf '\n007  10\n\n10  foo\n1.5:WARN:Foo\n\nb,b,a.b,1.5\n10    9  zz\nb' > f
printf 'ab a\n' | tail -n2 -q f

### 387: fold -s -b -
printf 'error\t1.5\t007\ta\nk=v Foo k=v a.b\n\nx10:x10:abc\n\na.b\n-3\na.b:10:foo:a.b:x10\nab 9 bar k=v\n' | fold -s -b -

### 388: bc # calculator: scale=5\n((-2)^3)<.5\n(2)^4+1\n(0)==0.1
printf 'scale=5\n((-2)^3)<.5\n(2)^4+1\n(0)==0.1\n' | bc

### 389: diff -w f g
printf '\n-3  error  zz  a  1.5\nbar x1 zz\nA abc 1e3\na.b x1 b\nA  a.b  a:b  Foo  \na error x10\n1.5,a,-3\n' > f
printf 'a\t1.5\ta\t007\n-3  error  zz  a  1.5\nWARN 9 k=v WARN\nA abc 1e3\na.b x1 b\nA  a.b  a:b  Foo  \n\n1.5,a,-3\n' > g
printf '007\na:b,a.b,-3,a,1e3\n\n-3  -3  1e3  a.b\n9\n' | diff -w f g

### 390: hexdump -x -s1 -v f
printf 'a.b\tb\nWARN\tx1\t9\tab\tx1\n007,zz,-3,Foo,k=v\n1.5 k=v\n' > f
printf 'a.b 1e3 \n\na:b A a.b 1.5 \nb\nbar\tbar\tx9\nab\nabc:error:ab' | hexdump -x -s1 -v f

### 391: fold f g
printf '\nx1 x1 007 a:b 1.5\n-3:a:b\n-3 abc a:b\nabc:-3:A:1e3\nx1 error A abc 9\n' > f
printf 'a 1.5 2 2' > g
printf 'WARN:zz:a:b\n1e3  1.5  10  2\n9\n1.5\nfoo:abc:a.b\na:b\n1.5\n' | fold f g

### 392: wc f
printf '10:k=v:a:b:bar\n' > f
printf ',x10,\nab error 2\n1e3 b\nWARN:error:\nab a:b b\n\nzz\tx10\nx9  error  Foo  bar  1.5\nA  foo  1e3  ' | wc f

### 393: tail -
printf '\n\nfoo\n' | tail -

### 394: paste f
printf '9\tx1\t10\n9 007 bar\n\n\n\nfoo  10  2  x1  foo\nx9 x1 a foo\n\na a:b\n' > f
printf '2\n\nFoo x1 foo\nfoo  9\nFoo:ab\n' | paste f

### 395: nl -i2 -
printf 'A zz\n\nzz\n\nFoo,a:b,zz,a.b,\nab\n' | nl -i2 -

### 396: tr -d [:digit:]
printf '\n1e3:\nWARN,2,A,WARN,9\n10 1e3 k=v\n 2\nA:x10:2\nx9\tWARN\n' | tr -d '[:digit:]'

### 397: sort -r -f -b f
printf 'b 2 abc 1e3 ab\nb\tx1\tk=v\tzz\na:b,x10,2\n-3,10\n9\nzz\n' > f
sort -r -f -b f

### 398: expr length bar
printf 'error  Foo  x10\n2\tbar\t9\t1.5\tx1\n1e3' | expr length bar

### 399: od -j0 -j0 -w8 f
printf 'x1\nerror,bar,-3\n\n9,a.b,k=v,zz,10\nabc:A\nA,x10,a\nb:foo:A:ab:zz\n\nerror,x9,007\n' > f
printf '\nzz b a 1e3 007\n10 1.5 x10 x10 x9\n' | od -j0 -j0 -w8 f

### 400: fold -b
printf '10 a abc foo 1e3\nzz:foo\n\n\n\n1.5,ab,b,x1\na.b,2,abc\n' | fold -b

### 401: sed -e /1/,/x/s/.\?o/&&/gp -
printf 'WARN 9\nx9 ab a\nfoo a:b Foo\n\n' | sed -e '/1/,/x/s/.\?o/&&/gp' -

### 402: paste -d, -s - f
printf '10\nbar\tx1\ta\tzz\t9\nb ab b 1e3 -3\n9\ta:b\nbar\n' > f
printf 'A:2\nabc\n9  9 1.5 -3\nx10\n\na:b x9 9 WARN 1.5\n' | paste -d, -s - f

### 403: tr -ds [:upper:] ' '
printf '\n' | tr -ds '[:upper:]' ' '

### 404: diff -U0 f g
printf '\nfoo\tFoo\nWARN A k=v abc A\nx1 x1\nk=v  k=v  bar  x9\nabc x9\n\n' > f
printf '\nfoo\tFoo\nfoo 1e3  9\nx1 x1\nk=v  k=v  bar  x9\nabc 2 abc 10 x1\n\n' > g
printf 'b\nFoo\n1.5:a:007:a.b:x1\nzz\nab,1e3,' | diff -U0 f g

### 405: expand f
printf '\n' > f
printf '\n007 abc\n1.5:A:A\nerror a a\nWARN WARN 2 x1\nk=v ab ab\na.b  error\nabc  a\n' | expand f

### 406: rev f
printf '10\na.b\n  bar  007  9\nbar' > f
printf 'A 10 a:b zz a:b\n' | rev f

### 407: grep -n -q -m2 -e ^\(.\{1,2\}\([a-f]x\?1*\)\|[ab][^[:space:]]\.\{2\}\)\(a\{1,2\}.\{1,2\}\|.\.\{1,2\}\)\{2\} f g
printf 'Foo,10,1.5,Foo,b\nx1\tb\nWARN k=v k=v zz b\na.b:bar:k=v::a\n1.5  2\n1.5    a:b\n' > f
printf 'foo\n-3:bar:abc\nA,abc,2,1.5,WARN' > g
printf 'A -3\n1e3\n9:1e3:a:b\nfoo  9  x9  a  abc' | grep -n -q -m2 -e '^\(.\{1,2\}\([a-f]x\?1*\)\|[ab][^[:space:]]\.\{2\}\)\(a\{1,2\}.\{1,2\}\|.\.\{1,2\}\)\{2\}' f g

### 408: cmp -l f g
printf '\nx1\nk=v\tA\tk=v\tFoo\n-3\nx10 x1 x9 A\n\n\n-3  9  ab  k=v\nk=v\n' > f
printf 'error  Foo\na:b 1e3 a:b\n007:a:b:k=v\nfoo a Foo 10\n\n\nab  error 1.5 A' > g
printf 'x1\nx9\t-3\n  1e3  x1  007\nabc,1.5,k=v,9\n' | cmp -l f g

### 409: paste -d:; - f
printf '1.5 007 x9\nA bar a ab\n' > f
printf '\nFoo\terror\t2\nerror A x9\nk=v\nabc:10\nA\t\n' | paste '-d:;' - f

### 410: unexpand f g
printf '\n' > f
printf '\n' > g
printf 'k=v -3 foo\nab\tabc\t-3\nk=v  foo  Foo  x1\na:b:bar\n-3 bar\n9\t007\t\tzz\n9 10 2 10 1.5\n\nbar  error  Foo    9\n' | unexpand f g

### 411: grep -e ^\.o\(\(.o.\+\)\{1,2\}\) f g
printf '\na.b  WARN  x10\nab\nfoo\n9  x9  WARN\nzz:error:ab\n1.5  a x10 k=v\na.b a:b bar bar x9\n\n' > f
printf 'a.b 1.5 k=v bar foo\n1e3,a.b,10,2\nbar  abc  a  10  x1\n\n\nx1\ta\t-3\nx1 a\n' > g
printf '2 bar\n' | grep -e '^\.o\(\(.o.\+\)\{1,2\}\)' f g

### 412: seq -w 1 1 10.5
printf '\na:b\n' | seq -w 1 1 10.5

### 413: paste - -
printf '1.5\na:b abc ab\nab ab 1e3  007\nab x10 a.b x9\n' | paste - -

### 414: bc # calculator: scale=5\n((1)^2)==1\n((10)/(3))/((.5)^0)\n(.5)^2*3
printf 'scale=5\n((1)^2)==1\n((10)/(3))/((.5)^0)\n(.5)^2*3\n' | bc

### 415: grep -E -m1 -e [a-f]{2}[[:digit:]]* g f
printf 'x10 Foo\nbar 9 x10 a.b\n\na.b x9 zz a 1e3\n' > f
printf '\n' > g
printf 'abc:zz:a.b:1.5\n\n\n\n1.5 x9 ab\nab\tx9\tab\nbar  ab\n' | grep -E -m1 -e '[a-f]{2}[[:digit:]]*' g f

### 416: expr 2 + 7 * 10
printf '-3\na:b zz A bar error\n9\nk=v,a,10\nx1  x9\n\nb\na:b\ta:b\t9\n' | expr 2 + 7 '*' 10

### 417: grep -E -A0 -e .(.|(a..{2}|.[ab])*([[:digit:]]){2}.){1,2}o
printf 'foo,A,zz,Foo,zz\nx10\t2\t1.5\t1e3\n\na 1e3\nA\tx1\ta\t-3\tk=v\na,bar,ab\n' | grep -E -A0 -e '.(.|(a..{2}|.[ab])*([[:digit:]]){2}.){1,2}o'

### 418: hexdump -C f
printf 'x10\nbar,WARN,k=v,b\n\nx10\nx10,007,2,-3\nx9  zz\nx9,x9,k=v\nerror:a.b:bar:Foo:1e3\n' > f
printf 'bar foo Foo k=v\n9,zz,x1,a\na:b:ab\nk=v\tA\tk=v\t\ta.b\nA  -3  a  x10\n' | hexdump -C f

### 419: expr 007 - ''
printf '\t2\tFoo\terror\tWARN\nFoo  10  k=v  a:b  error\nA\t\t-3\na.b  10  Foo\nA:007\na.b  zz  x9  x9  a:b\nfoo\n\n' | expr 007 - ''

### 420: sed -e '2a new' -e /1/,/0/P -e '$a new'
printf '1e3  9  WARN  1.5  1.5\nab:1e3\nb  a:b  x9\nA 1e3 k=v\n' | sed -e '2a new' -e /1/,/0/P -e '$a new'

### 421: sort -n f g
printf '\na:b\nzz:foo:error:foo:k=v\n' > f
printf 'k=v\nx1  bar\nzz,foo,error\nb\n007\nfoo A x1 x1 ab\n' > g
printf 'a:b  a:b  zz  a:b  x9\n10,-3,foo\nb:10:x9:2\nzz 9 ab  ab\n-3\na:b 1.5  007\n007 k=v x9' | sort -n f g

### 422: seq -s, 7
printf '2,error,10,Foo\n10  x1  bar  9\n2\n\nabc\n1e3:1.5:A:b\nbar    k=v  foo\n' | seq -s, 7

### 423: tr -ds [:alpha:] [:alpha:]
printf '\nerror error 1.5\nab  foo\n1.5\n' | tr -ds '[:alpha:]' '[:alpha:]'

### 424: diff f g
printf '007\t1.5\tFoo\ta:b\tbar\nA\n9\t2\n2\n10,zz,abc,a,k=v\nbar\n\n1.5  007\nb\tk=v\t1.5\t\tb\n' > f
printf '007\t1.5\tFoo\ta:b\tbar\nA\n9\t2\n2\n10,zz,abc,a,k=v\nbar\n\n1.5  007\nb\tk=v\t1.5\t\tb\n' > g
printf ' error\na.b a\n\n\na.b:b:b:007\nbar\tfoo\nFoo:x10:k=v\nbar\nab:10:ab:a:x10\n' | diff f g

### 425: sed -n -e 'a new' f
printf '\n' > f
printf '9:A:a:b:zz:x9\n007 zz x10\n\n1e3\nzz\ta\n2 a:b\n\na:b\n' | sed -n -e 'a new' f

### 426: tac g f
printf '\n' > f
printf '9  \na:WARN:abc:A:zz\n10:x1\nabc zz\nx10  Foo  x9  zz  zz\nfoo,k=v,-3\nA,x9,007,foo,10\na ab a:b -3\n' > g
printf 'b\nA a.b  x10\n\n\na:1.5\nFoo:ab\nk=v:a\nFoo:k=v:bar' | tac g f

### 427: wc -c g f
printf 'x1\tab\tbar\ta.b\tWARN\nA\n\n1e3,k=v,a\nx9 A zz\nzz  k=v  10\nerror x1 A\nfoo\nx10:bar:a:b:a:10\n' > f
printf 'ab zz x10\n\nabc -3 x9 abc\na:b:x1:foo:x10:x10\nx9 abc x9 k=v\n\nx1\n' > g
printf '10\t-3\t10\t1e3\t\nb\nx9,007,10,Foo,x9\nx9:1.5:b:zz:2\na:b:a.b:foo\nabc\nx10\n1e3\tA\n\n' | wc -c g f

### 428: unexpand -t8 -
printf 'a:b  10 007 -3\n1.5\t-3\t\tx9\nzz\nA:ab:x1:-3:x9\n' | unexpand -t8 -

### 429: hexdump -d -s0 f
printf '\n1e3 10 1.5 10 bar\n\n10 9 zz \n\n-3\tzz\ta:b\nab  k=v  zz\n007\n' > f
printf '10,ab\nab\n' | hexdump -d -s0 f

### 430: cut -d, -f2-3,5 -s g f
printf '\n2  007  x1  abc  x1\n1e3 Foo foo bar\nzz b\nA 10 10 A 1.5\nzz  007  2  x9  WARN\nx10\t10\tFoo' > f
printf '\n2  007  x1  abc  x1\n1e3 Foo foo bar\nzz b\nA 10 10 A 1.5\nzz  007  2  x9  WARN\nx10\t10\tFoo' > g
printf 'a  x9  x9  abc\n1e3  bar  error  10\n1.5  A  ab\n1e3' | cut -d, -f2-3,5 -s g f

### 431: tr -d A-Z
printf '\n' | tr -d A-Z

### 432: wc -c f
printf 'ab\nfoo\na:b foo abc\nWARN:-3\nWARN  1e3  a.b\nx1,10,ab,a,abc\n' > f
printf '007 error -3 zz\n' | wc -c f

### 433: tac
tac

### 434: expr x10 : [0-9]\{1,2\}
printf 'WARN\nab 2 A foo abc\nzz\tzz\tk=v\t\n\nFoo foo -3 -3\nx9\n' | expr x10 : '[0-9]\{1,2\}'

### 435: hexdump -o -v f
printf 'error\t10\tzz\tbar\tb\nFoo\n' > f
printf 'WARN x9 10 a:b x9' | hexdump -o -v f

### 436: cut -d: -f2- -s f g
printf '-3\n2\nk=v\n foo a:b\nx10\tbar\tk=v\n1e3 a.b\n' > f
printf '-3\n2\nk=v\n foo a:b\nx10\tbar\tk=v\n1e3 a.b\n' > g
printf '\n' | cut -d: -f2- -s f g

### 437: head -
printf '2\nfoo  a.b  foo\n10\n\nx1 x1\n9,A,abc,error,abc\n' | head -

### 438: unexpand -
printf 'abc a:b A a\n' | unexpand -

### 439: nl -s: f g
printf 'bar:a:WARN\nbar:ab:10:-3\nA\nzz a\n007,007,9,Foo,1e3\n1e3:9\na.b x10\n' > f
printf 'bar:a:WARN\nbar:ab:10:-3\nA\nzz a\n007,007,9,Foo,1e3\n1e3:9\na.b x10\n' > g
printf 'ab foo x9 WARN WARN\n10 9 WARN x1 bar\n\n\nfoo\n1.5 ab 9 k=v\n\nzz:a.b:1e3\n-3:foo:x9:bar\n' | nl -s: f g

### 440: cut -d: -f2-3,5 -s
printf 'bar 9 x1\n\nfoo\tab\tbar\na.b error a.b 1.5\nbar,WARN,\n\nx1 9 a a:b abc\n9\tb\tab\t9\tk=v\n' | cut -d: -f2-3,5 -s

### 441: fold -w3 -w5 f g
printf '1e3 x10 x9 foo 1e3\n\n10\na:b    error\n' > f
printf 'ab\tx9\tx1\t9\tab\n007 a:b x9\n' > g
printf '1e3\n\na.b\na,x10,error,x10,x10\n\nzz:a:bar\nabc,A,-3,\n\n' | fold -w3 -w5 f g
