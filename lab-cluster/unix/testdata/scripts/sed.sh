### sed =
printf 'one\ntwo\nthree\nfour\nfive' | sed =

### sed = (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed =

### sed T
printf 'one\ntwo\nthree\nfour\nfive' | sed T

### sed T (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed T

### sed y/o/0/
printf 'one\ntwo\nthree\nfour\nfive' | sed y/o/0/

### sed y/o/0/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed y/o/0/

### sed a\
printf 'one\ntwo\nthree\nfour\nfive' | sed 'a\'

### sed a\ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'a\'

### sed a
printf 'one\ntwo\nthree\nfour\nfive' | sed a

### sed a (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed a

### sed 'a foo'
printf 'one\ntwo\nthree\nfour\nfive' | sed 'a foo'

### sed 'a foo' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'a foo'

### sed a\foo
printf 'one\ntwo\nthree\nfour\nfive' | sed 'a\foo'

### sed a\foo (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'a\foo'

### sed i\
printf 'one\ntwo\nthree\nfour\nfive' | sed 'i\'

### sed i\ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'i\'

### sed '1i\  x'
printf 'one\ntwo\nthree\nfour\nfive' | sed '1i\  x'

### sed '1i\  x' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '1i\  x'

### sed c\
printf 'one\ntwo\nthree\nfour\nfive' | sed 'c\'

### sed c\ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'c\'

### sed '2c X'
printf 'one\ntwo\nthree\nfour\nfive' | sed '2c X'

### sed '2c X' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2c X'

### sed '2,3c X'
printf 'one\ntwo\nthree\nfour\nfive' | sed '2,3c X'

### sed '2,3c X' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2,3c X'

### sed $!N;P;D
printf 'one\ntwo\nthree\nfour\nfive' | sed '$!N;P;D'

### sed $!N;P;D (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '$!N;P;D'

### sed 2!d
printf 'one\ntwo\nthree\nfour\nfive' | sed '2!d'

### sed 2!d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2!d'

### sed 2,+1d
printf 'one\ntwo\nthree\nfour\nfive' | sed 2,+1d

### sed 2,+1d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 2,+1d

### sed 0,/o/d
printf 'one\ntwo\nthree\nfour\nfive' | sed 0,/o/d

### sed 0,/o/d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 0,/o/d

### sed 1,/o/d
printf 'one\ntwo\nthree\nfour\nfive' | sed 1,/o/d

### sed 1,/o/d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 1,/o/d

### sed /two/,/two/d
printf 'one\ntwo\nthree\nfour\nfive' | sed /two/,/two/d

### sed /two/,/two/d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed /two/,/two/d

### sed 2,1d
printf 'one\ntwo\nthree\nfour\nfive' | sed 2,1d

### sed 2,1d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 2,1d

### sed /t/,2d
printf 'one\ntwo\nthree\nfour\nfive' | sed /t/,2d

### sed /t/,2d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed /t/,2d

### sed \,two,d
printf 'one\ntwo\nthree\nfour\nfive' | sed '\,two,d'

### sed \,two,d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '\,two,d'

### sed \xtwoxd
printf 'one\ntwo\nthree\nfour\nfive' | sed '\xtwoxd'

### sed \xtwoxd (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '\xtwoxd'

### sed $d
printf 'one\ntwo\nthree\nfour\nfive' | sed '$d'

### sed $d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '$d'

### sed $!d
printf 'one\ntwo\nthree\nfour\nfive' | sed '$!d'

### sed $!d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '$!d'

### sed s/o/0/2
printf 'one\ntwo\nthree\nfour\nfive' | sed s/o/0/2

### sed s/o/0/2 (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed s/o/0/2

### sed s/[a-z]/X/3g
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/[a-z]/X/3g'

### sed s/[a-z]/X/3g (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/[a-z]/X/3g'

### sed s/o/0/w
printf 'one\ntwo\nthree\nfour\nfive' | sed s/o/0/w

### sed s/o/0/w (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed s/o/0/w

### sed s/o/&&/p
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/o/&&/p'

### sed s/o/&&/p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/o/&&/p'

### sed s/T/x/i
printf 'one\ntwo\nthree\nfour\nfive' | sed s/T/x/i

### sed s/T/x/i (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed s/T/x/i

### sed s/T/x/I
printf 'one\ntwo\nthree\nfour\nfive' | sed s/T/x/I

### sed s/T/x/I (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed s/T/x/I

### sed s/\(.\)\(.\)/\2\1/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/\(.\)\(.\)/\2\1/'

### sed s/\(.\)\(.\)/\2\1/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/\(.\)\(.\)/\2\1/'

### sed s/./\n/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/./\n/'

### sed s/./\n/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/./\n/'

### sed s/$/\t|/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/$/\t|/'

### sed s/$/\t|/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/$/\t|/'

### sed s/x/
printf 'one\ntwo\nthree\nfour\nfive' | sed s/x/

### sed s/x/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed s/x/

### sed s/x
printf 'one\ntwo\nthree\nfour\nfive' | sed s/x

### sed s/x (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed s/x

### sed s/a/b/q
printf 'one\ntwo\nthree\nfour\nfive' | sed s/a/b/q

### sed s/a/b/q (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed s/a/b/q

### sed s/a/b/gp
printf 'one\ntwo\nthree\nfour\nfive' | sed s/a/b/gp

### sed s/a/b/gp (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed s/a/b/gp

### sed y/abc/x/
printf 'one\ntwo\nthree\nfour\nfive' | sed y/abc/x/

### sed y/abc/x/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed y/abc/x/

### sed y/ab
printf 'one\ntwo\nthree\nfour\nfive' | sed y/ab

### sed y/ab (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed y/ab

### sed 'b foo'
printf 'one\ntwo\nthree\nfour\nfive' | sed 'b foo'

### sed 'b foo' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'b foo'

### sed :a;N;$!ba;s/\n/,/g
printf 'one\ntwo\nthree\nfour\nfive' | sed ':a;N;$!ba;s/\n/,/g'

### sed :a;N;$!ba;s/\n/,/g (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed ':a;N;$!ba;s/\n/,/g'

### sed :a
printf 'one\ntwo\nthree\nfour\nfive' | sed :a

### sed :a (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed :a

### sed p;p
printf 'one\ntwo\nthree\nfour\nfive' | sed 'p;p'

### sed p;p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'p;p'

### sed p}
printf 'one\ntwo\nthree\nfour\nfive' | sed 'p}'

### sed p} (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'p}'

### sed 1,2{p;d}
printf 'one\ntwo\nthree\nfour\nfive' | sed '1,2{p;d}'

### sed 1,2{p;d} (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '1,2{p;d}'

### sed {}
printf 'one\ntwo\nthree\nfour\nfive' | sed '{}'

### sed {} (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '{}'

### sed 'd x'
printf 'one\ntwo\nthree\nfour\nfive' | sed 'd x'

### sed 'd x' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'd x'

### sed $
printf 'one\ntwo\nthree\nfour\nfive' | sed '$'

### sed $ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '$'

### sed k
printf 'one\ntwo\nthree\nfour\nfive' | sed k

### sed k (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed k

### sed 1,d
printf 'one\ntwo\nthree\nfour\nfive' | sed 1,d

### sed 1,d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 1,d

### sed 1;2
printf 'one\ntwo\nthree\nfour\nfive' | sed '1;2'

### sed 1;2 (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '1;2'

### sed n;d
printf 'one\ntwo\nthree\nfour\nfive' | sed 'n;d'

### sed n;d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'n;d'

### sed $!{h;d};x;G
printf 'one\ntwo\nthree\nfour\nfive' | sed '$!{h;d};x;G'

### sed $!{h;d};x;G (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '$!{h;d};x;G'

### sed G
printf 'one\ntwo\nthree\nfour\nfive' | sed G

### sed G (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed G

### sed x
printf 'one\ntwo\nthree\nfour\nfive' | sed x

### sed x (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed x

### sed /^$/d
printf 'one\ntwo\nthree\nfour\nfive' | sed '/^$/d'

### sed /^$/d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '/^$/d'

### sed s/o*/x/g
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/o*/x/g'

### sed s/o*/x/g (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/o*/x/g'

### sed s/\bt/X/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/\bt/X/'

### sed s/\bt/X/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/\bt/X/'

### sed s/.*/\U&/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/.*/\U&/'

### sed s/.*/\U&/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/.*/\U&/'

### sed s/.*/"&"/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/.*/"&"/'

### sed s/.*/"&"/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/.*/"&"/'

### sed s/\./x/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/\./x/'

### sed s/\./x/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/\./x/'

### sed s|o|/|
printf 'one\ntwo\nthree\nfour\nfive' | sed 's|o|/|'

### sed s|o|/| (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's|o|/|'

### sed s,o\,,x,
printf 'one\ntwo\nthree\nfour\nfive' | sed 's,o\,,x,'

### sed s,o\,,x, (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's,o\,,x,'

### sed s/[/]/x/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/[/]/x/'

### sed s/[/]/x/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/[/]/x/'

### sed s/a\|o/_/g
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/a\|o/_/g'

### sed s/a\|o/_/g (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/a\|o/_/g'

### sed 1!G;h;$!d
printf 'one\ntwo\nthree\nfour\nfive' | sed '1!G;h;$!d'

### sed 1!G;h;$!d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '1!G;h;$!d'

### sed N;N;D
printf 'one\ntwo\nthree\nfour\nfive' | sed 'N;N;D'

### sed N;N;D (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'N;N;D'

### sed s/o/x/;t;s/t/T/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/o/x/;t;s/t/T/'

### sed s/o/x/;t;s/t/T/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/o/x/;t;s/t/T/'

### sed s/o/x/;T;s/t/T/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/o/x/;T;s/t/T/'

### sed s/o/x/;T;s/t/T/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/o/x/;T;s/t/T/'

### sed 2q;s/o/0/
printf 'one\ntwo\nthree\nfour\nfive' | sed '2q;s/o/0/'

### sed 2q;s/o/0/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2q;s/o/0/'

### sed 2{n;d}
printf 'one\ntwo\nthree\nfour\nfive' | sed '2{n;d}'

### sed 2{n;d} (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2{n;d}'

### sed '2r g'
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree\nfour\nfive' | sed '2r g'

### sed '2r g' (2)
printf 'foo\nX\n' > g
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2r g'

### sed '2w out'
printf 'one\ntwo\nthree\nfour\nfive' | sed '2w out'
echo "exit $?"
cat * 2>/dev/null

### sed '2w out' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2w out'
echo "exit $?"
cat * 2>/dev/null

### sed 's/t/x/w out'
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/t/x/w out'
echo "exit $?"
cat * 2>/dev/null

### sed 's/t/x/w out' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/t/x/w out'
echo "exit $?"
cat * 2>/dev/null

### sed /t/=
printf 'one\ntwo\nthree\nfour\nfive' | sed /t/=

### sed /t/= (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed /t/=

### sed '2i foo\nbar'
printf 'one\ntwo\nthree\nfour\nfive' | sed '2i foo\nbar'

### sed '2i foo\nbar' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2i foo\nbar'

### sed '2a\  foo'
printf 'one\ntwo\nthree\nfour\nfive' | sed '2a\  foo'

### sed '2a\  foo' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2a\  foo'

### sed 'a foo\'
printf 'one\ntwo\nthree\nfour\nfive' | sed 'a foo\'

### sed 'a foo\' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'a foo\'

### sed s/e/\x41/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/e/\x41/'

### sed s/e/\x41/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/e/\x41/'

### sed s/\x65/A/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/\x65/A/'

### sed s/\x65/A/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/\x65/A/'

### sed s/e/\o101/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/e/\o101/'

### sed s/e/\o101/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/e/\o101/'

### sed s/\(a\|b\)/x/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/\(a\|b\)/x/'

### sed s/\(a\|b\)/x/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/\(a\|b\)/x/'

### sed s/\(x\)*/<\1>/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/\(x\)*/<\1>/'

### sed s/\(x\)*/<\1>/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/\(x\)*/<\1>/'

### sed 1,3s/o/x/;4,$d
printf 'one\ntwo\nthree\nfour\nfive' | sed '1,3s/o/x/;4,$d'

### sed 1,3s/o/x/;4,$d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '1,3s/o/x/;4,$d'

### sed /one/,+1!d
printf 'one\ntwo\nthree\nfour\nfive' | sed '/one/,+1!d'

### sed /one/,+1!d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '/one/,+1!d'

### sed #n
printf 'one\ntwo\nthree\nfour\nfive' | sed '#n'

### sed #n (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '#n'

### sed s/o/x/e
printf 'one\ntwo\nthree\nfour\nfive' | sed s/o/x/e

### sed s/o/x/e (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed s/o/x/e

### sed s/a/b/m
printf 'one\ntwo\nthree\nfour\nfive' | sed s/a/b/m

### sed s/a/b/m (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed s/a/b/m

### sed s/a/b/M
printf 'one\ntwo\nthree\nfour\nfive' | sed s/a/b/M

### sed s/a/b/M (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed s/a/b/M

### sed s//x/
printf 'one\ntwo\nthree\nfour\nfive' | sed s//x/

### sed s//x/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed s//x/

### sed /o/s//X/
printf 'one\ntwo\nthree\nfour\nfive' | sed /o/s//X/

### sed /o/s//X/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed /o/s//X/

### sed 'p #foo'
printf 'one\ntwo\nthree\nfour\nfive' | sed 'p #foo'

### sed 'p #foo' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'p #foo'

### sed 'a foo # bar'
printf 'one\ntwo\nthree\nfour\nfive' | sed 'a foo # bar'

### sed 'a foo # bar' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'a foo # bar'

### sed 's/o/x/ ; p'
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/o/x/ ; p'

### sed 's/o/x/ ; p' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/o/x/ ; p'

### sed '2,$ d'
printf 'one\ntwo\nthree\nfour\nfive' | sed '2,$ d'

### sed '2,$ d' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2,$ d'

### sed '2 , 3 d'
printf 'one\ntwo\nthree\nfour\nfive' | sed '2 , 3 d'

### sed '2 , 3 d' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2 , 3 d'

### sed 0p
printf 'one\ntwo\nthree\nfour\nfive' | sed 0p

### sed 0p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 0p

### sed 0,3p
printf 'one\ntwo\nthree\nfour\nfive' | sed 0,3p

### sed 0,3p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 0,3p

### sed c
printf 'one\ntwo\nthree\nfour\nfive' | sed c

### sed c (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed c

### sed y/o\/t/abc/
printf 'one\ntwo\nthree\nfour\nfive' | sed 'y/o\/t/abc/'

### sed y/o\/t/abc/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'y/o\/t/abc/'

### sed y/\n/x/
printf 'one\ntwo\nthree\nfour\nfive' | sed 'y/\n/x/'

### sed y/\n/x/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'y/\n/x/'

### sed N;y/\n/x/
printf 'one\ntwo\nthree\nfour\nfive' | sed 'N;y/\n/x/'

### sed N;y/\n/x/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'N;y/\n/x/'

### sed s|o\|n|x|
printf 'one\ntwo\nthree\nfour\nfive' | sed 's|o\|n|x|'

### sed s|o\|n|x| (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's|o\|n|x|'

### sed s|\(o\|t\)|x|
printf 'one\ntwo\nthree\nfour\nfive' | sed 's|\(o\|t\)|x|'

### sed s|\(o\|t\)|x| (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's|\(o\|t\)|x|'

### sed s,o\|t,x,
printf 'one\ntwo\nthree\nfour\nfive' | sed 's,o\|t,x,'

### sed s,o\|t,x, (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's,o\|t,x,'

### sed s/\//X/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/\//X/'

### sed s/\//X/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/\//X/'

### sed s/a\\b/Y/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/a\\b/Y/'

### sed s/a\\b/Y/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/a\\b/Y/'

### sed s/a\\b/\\\//
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/a\\b/\\\//'

### sed s/a\\b/\\\// (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/a\\b/\\\//'

### sed s/$/\\n/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/$/\\n/'

### sed s/$/\\n/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/$/\\n/'

### sed s/x\|\//Q/g
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/x\|\//Q/g'

### sed s/x\|\//Q/g (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/x\|\//Q/g'

### sed s/[\/]/Q/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/[\/]/Q/'

### sed s/[\/]/Q/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/[\/]/Q/'

### sed s/[\n]/Q/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/[\n]/Q/'

### sed s/[\n]/Q/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/[\n]/Q/'

### sed N;s/[\n]/Q/
printf 'one\ntwo\nthree\nfour\nfive' | sed 'N;s/[\n]/Q/'

### sed N;s/[\n]/Q/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'N;s/[\n]/Q/'

### sed N;s/\n/Q/
printf 'one\ntwo\nthree\nfour\nfive' | sed 'N;s/\n/Q/'

### sed N;s/\n/Q/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'N;s/\n/Q/'

### sed N;s/^t/Q/
printf 'one\ntwo\nthree\nfour\nfive' | sed 'N;s/^t/Q/'

### sed N;s/^t/Q/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'N;s/^t/Q/'

### sed N;s/e$/Q/
printf 'one\ntwo\nthree\nfour\nfive' | sed 'N;s/e$/Q/'

### sed N;s/e$/Q/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'N;s/e$/Q/'

### sed s.o\..X.
printf 'one\ntwo\nthree\nfour\nfive' | sed 's.o\..X.'

### sed s.o\..X. (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's.o\..X.'

### sed s*o\**X*
printf 'one\ntwo\nthree\nfour\nfive' | sed 's*o\**X*'

### sed s*o\**X* (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's*o\**X*'

### sed s+o\++X+
printf 'one\ntwo\nthree\nfour\nfive' | sed 's+o\++X+'

### sed s+o\++X+ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's+o\++X+'

### sed s/e/a\tb/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/e/a\tb/'

### sed s/e/a\tb/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/e/a\tb/'

### sed s/\t/x/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/\t/x/'

### sed s/\t/x/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/\t/x/'

### sed s/[^\n]*/<&>/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/[^\n]*/<&>/'

### sed s/[^\n]*/<&>/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/[^\n]*/<&>/'

### sed y/o|/\n\\/
printf 'one\ntwo\nthree\nfour\nfive' | sed 'y/o|/\n\\/'

### sed y/o|/\n\\/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'y/o|/\n\\/'

### sed s/o/&\&/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/o/&\&/'

### sed s/o/&\&/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/o/&\&/'

### sed s/o/[&]/;s//</
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/o/[&]/;s//</'

### sed s/o/[&]/;s//</ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/o/[&]/;s//</'

### sed y/abc/xy/
printf 'one\ntwo\nthree\nfour\nfive' | sed y/abc/xy/

### sed y/abc/xy/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed y/abc/xy/

### sed s/o/\1/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/o/\1/'

### sed s/o/\1/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/o/\1/'

### sed s/\(o\)/\2/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/\(o\)/\2/'

### sed s/\(o\)/\2/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/\(o\)/\2/'

### sed 2,1p
printf 'one\ntwo\nthree\nfour\nfive' | sed 2,1p

### sed 2,1p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 2,1p

### sed b;p
printf 'one\ntwo\nthree\nfour\nfive' | sed 'b;p'

### sed b;p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'b;p'

### sed 'b end;p;:end'
printf 'one\ntwo\nthree\nfour\nfive' | sed 'b end;p;:end'

### sed 'b end;p;:end' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'b end;p;:end'

### sed /o/{;p;}
printf 'one\ntwo\nthree\nfour\nfive' | sed '/o/{;p;}'

### sed /o/{;p;} (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '/o/{;p;}'

### sed /o/ba;p;:a
printf 'one\ntwo\nthree\nfour\nfive' | sed '/o/ba;p;:a'

### sed /o/ba;p;:a (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '/o/ba;p;:a'

### sed /o/{ba};p;:a
printf 'one\ntwo\nthree\nfour\nfive' | sed '/o/{ba};p;:a'

### sed /o/{ba};p;:a (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '/o/{ba};p;:a'

### sed ta;:a;=
printf 'one\ntwo\nthree\nfour\nfive' | sed 'ta;:a;='

### sed ta;:a;= (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'ta;:a;='

### sed r
printf 'one\ntwo\nthree\nfour\nfive' | sed r

### sed r (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed r

### sed w
printf 'one\ntwo\nthree\nfour\nfive' | sed w

### sed w (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed w

### sed n;n;n;p
printf 'one\ntwo\nthree\nfour\nfive' | sed 'n;n;n;p'

### sed n;n;n;p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'n;n;n;p'

### sed $!n;p
printf 'one\ntwo\nthree\nfour\nfive' | sed '$!n;p'

### sed $!n;p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '$!n;p'

### sed 2{N;N;N;p}
printf 'one\ntwo\nthree\nfour\nfive' | sed '2{N;N;N;p}'

### sed 2{N;N;N;p} (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2{N;N;N;p}'

### sed 'i foo'
printf 'one\ntwo\nthree\nfour\nfive' | sed 'i foo'

### sed 'i foo' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'i foo'

### sed q;p
printf 'one\ntwo\nthree\nfour\nfive' | sed 'q;p'

### sed q;p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'q;p'

### sed 2,4!p
printf 'one\ntwo\nthree\nfour\nfive' | sed '2,4!p'

### sed 2,4!p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2,4!p'

### sed /a/,/b/!p
printf 'one\ntwo\nthree\nfour\nfive' | sed '/a/,/b/!p'

### sed /a/,/b/!p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '/a/,/b/!p'

### sed 1!{1!p}
printf 'one\ntwo\nthree\nfour\nfive' | sed '1!{1!p}'

### sed 1!{1!p} (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '1!{1!p}'

### sed 's/a/b/ p'
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/a/b/ p'

### sed 's/a/b/ p' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/a/b/ p'

### sed 's/a/b/ g'
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/a/b/ g'

### sed 's/a/b/ g' (2)
printf 'foo\nX\n' > g
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/a/b/ g'

### sed p;
printf 'one\ntwo\nthree\nfour\nfive' | sed 'p;'

### sed p; (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'p;'

### sed ;;p
printf 'one\ntwo\nthree\nfour\nfive' | sed ';;p'

### sed ;;p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed ';;p'

### sed ' p'
printf 'one\ntwo\nthree\nfour\nfive' | sed ' p'

### sed ' p' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed ' p'

### sed '2 p'
printf 'one\ntwo\nthree\nfour\nfive' | sed '2 p'

### sed '2 p' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2 p'

### sed '2! p'
printf 'one\ntwo\nthree\nfour\nfive' | sed '2! p'

### sed '2! p' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2! p'

### sed 2!!p
printf 'one\ntwo\nthree\nfour\nfive' | sed '2!!p'

### sed 2!!p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2!!p'

### sed h;n;G
printf 'one\ntwo\nthree\nfour\nfive' | sed 'h;n;G'

### sed h;n;G (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'h;n;G'

### sed H;$!d;x;s/\n/,/g
printf 'one\ntwo\nthree\nfour\nfive' | sed 'H;$!d;x;s/\n/,/g'

### sed H;$!d;x;s/\n/,/g (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'H;$!d;x;s/\n/,/g'

### sed /two/{x;p;x;}
printf 'one\ntwo\nthree\nfour\nfive' | sed '/two/{x;p;x;}'

### sed /two/{x;p;x;} (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '/two/{x;p;x;}'

### sed '$a end'
printf 'one\ntwo\nthree\nfour\nfive' | sed '$a end'

### sed '$a end' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '$a end'

### sed 'a  x  '
printf 'one\ntwo\nthree\nfour\nfive' | sed 'a  x  '

### sed 'a  x  ' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'a  x  '

### sed ax
printf 'one\ntwo\nthree\nfour\nfive' | sed ax

### sed ax (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed ax

### sed P
printf 'one\ntwo\nthree\nfour\nfive' | sed P

### sed P (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed P

### sed x;$G
printf 'one\ntwo\nthree\nfour\nfive' | sed 'x;$G'

### sed x;$G (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'x;$G'

### sed s/.\{2\}/X/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/.\{2\}/X/'

### sed s/.\{2\}/X/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/.\{2\}/X/'

### sed s/.\{2,\}/X/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/.\{2,\}/X/'

### sed s/.\{2,\}/X/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/.\{2,\}/X/'

### sed s/[0-9]\+/X/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/[0-9]\+/X/'

### sed s/[0-9]\+/X/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/[0-9]\+/X/'

### sed s/e\{0\}/X/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/e\{0\}/X/'

### sed s/e\{0\}/X/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/e\{0\}/X/'

### sed s/\(t\)\(w\)\(o\)/\3\2\1/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/\(t\)\(w\)\(o\)/\3\2\1/'

### sed s/\(t\)\(w\)\(o\)/\3\2\1/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/\(t\)\(w\)\(o\)/\3\2\1/'

### sed /[/]/d
printf 'one\ntwo\nthree\nfour\nfive' | sed '/[/]/d'

### sed /[/]/d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '/[/]/d'

### sed \|o|d
printf 'one\ntwo\nthree\nfour\nfive' | sed '\|o|d'

### sed \|o|d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '\|o|d'

### sed \|o\|n|d
printf 'one\ntwo\nthree\nfour\nfive' | sed '\|o\|n|d'

### sed \|o\|n|d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '\|o\|n|d'

### sed //p
printf 'one\ntwo\nthree\nfour\nfive' | sed //p

### sed //p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed //p

### sed /e/{//p}
printf 'one\ntwo\nthree\nfour\nfive' | sed '/e/{//p}'

### sed /e/{//p} (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '/e/{//p}'

### sed $!{$!p}
printf 'one\ntwo\nthree\nfour\nfive' | sed '$!{$!p}'

### sed $!{$!p} (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '$!{$!p}'

### sed 1,2s/e/x/;1,1s/o/y/
printf 'one\ntwo\nthree\nfour\nfive' | sed '1,2s/e/x/;1,1s/o/y/'

### sed 1,2s/e/x/;1,1s/o/y/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '1,2s/e/x/;1,1s/o/y/'

### sed s/e/x/3p
printf 'one\ntwo\nthree\nfour\nfive' | sed s/e/x/3p

### sed s/e/x/3p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed s/e/x/3p

### sed s/e/x/0
printf 'one\ntwo\nthree\nfour\nfive' | sed s/e/x/0

### sed s/e/x/0 (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed s/e/x/0

### sed s/e/x/2g
printf 'one\ntwo\nthree\nfour\nfive' | sed s/e/x/2g

### sed s/e/x/2g (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed s/e/x/2g

### sed s/e*/x/2
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/e*/x/2'

### sed s/b*/x/2
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/b*/x/2'

### sed s/\n//
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/\n//'

### sed s/\n// (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/\n//'

### sed s/$/x/g
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/$/x/g'

### sed s/$/x/g (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/$/x/g'

### sed s/^/x/g
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/^/x/g'

### sed s/^/x/g (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/^/x/g'

### sed s/^$/x/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/^$/x/'

### sed s/^$/x/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/^$/x/'

### sed 2c\
printf 'one\ntwo\nthree\nfour\nfive' | sed '2c\'

### sed 2c\ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2c\'

### sed 'N;c x'
printf 'one\ntwo\nthree\nfour\nfive' | sed 'N;c x'

### sed 'N;c x' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'N;c x'

### sed '$!c x'
printf 'one\ntwo\nthree\nfour\nfive' | sed '$!c x'

### sed '$!c x' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '$!c x'

### sed '2!c x'
printf 'one\ntwo\nthree\nfour\nfive' | sed '2!c x'

### sed '2!c x' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '2!c x'

### sed D
printf 'one\ntwo\nthree\nfour\nfive' | sed D

### sed D (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed D

### sed ':a;s/^.\{1,6\}$/ &/;ta'
printf 'one\ntwo\nthree\nfour\nfive' | sed ':a;s/^.\{1,6\}$/ &/;ta'

### sed ':a;s/^.\{1,6\}$/ &/;ta' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed ':a;s/^.\{1,6\}$/ &/;ta'

### sed s/\>/X/g
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/\>/X/g'

### sed s/\>/X/g (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/\>/X/g'

### sed s/^o/X/g
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/^o/X/g'

### sed s/^o/X/g (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/^o/X/g'

### sed /e/,/e/d
printf 'one\ntwo\nthree\nfour\nfive' | sed /e/,/e/d

### sed /e/,/e/d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed /e/,/e/d

### sed /e/,$d
printf 'one\ntwo\nthree\nfour\nfive' | sed '/e/,$d'

### sed /e/,$d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '/e/,$d'

### sed 2,/e/d
printf 'one\ntwo\nthree\nfour\nfive' | sed 2,/e/d

### sed 2,/e/d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 2,/e/d

### sed 3,2d
printf 'one\ntwo\nthree\nfour\nfive' | sed 3,2d

### sed 3,2d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 3,2d

### sed 2,2d
printf 'one\ntwo\nthree\nfour\nfive' | sed 2,2d

### sed 2,2d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 2,2d

### sed $,1p
printf 'one\ntwo\nthree\nfour\nfive' | sed '$,1p'

### sed $,1p (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '$,1p'

### sed s/[[:space:]]\+$//
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/[[:space:]]\+$//'

### sed s/[[:space:]]\+$// (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/[[:space:]]\+$//'

### sed 's/^[ \t]*//'
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/^[ \t]*//'

### sed 's/^[ \t]*//' (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/^[ \t]*//'

### sed /^#/d;/^$/d
printf 'one\ntwo\nthree\nfour\nfive' | sed '/^#/d;/^$/d'

### sed /^#/d;/^$/d (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '/^#/d;/^$/d'

### sed G;s/\n/&&/2
printf 'one\ntwo\nthree\nfour\nfive' | sed 'G;s/\n/&&/2'

### sed G;s/\n/&&/2 (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'G;s/\n/&&/2'

### sed x;1!p;x
printf 'one\ntwo\nthree\nfour\nfive' | sed 'x;1!p;x'

### sed x;1!p;x (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'x;1!p;x'

### sed s/\(.*\)o/\1X/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/\(.*\)o/\1X/'

### sed s/\(.*\)o/\1X/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/\(.*\)o/\1X/'

### sed s/[^,]*,//2
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/[^,]*,//2'

### sed s/[^,]*,//2 (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/[^,]*,//2'

### sed n
printf 'one\ntwo\nthree\nfour\nfive' | sed n

### sed n (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed n

### sed N
printf 'one\ntwo\nthree\nfour\nfive' | sed N

### sed N (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed N

### sed $!N
printf 'one\ntwo\nthree\nfour\nfive' | sed '$!N'

### sed $!N (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '$!N'

### sed $=
printf 'one\ntwo\nthree\nfour\nfive' | sed '$='

### sed $= (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '$='

### sed y/abcdefghij/ABCDEFGHIJ/
printf 'one\ntwo\nthree\nfour\nfive' | sed y/abcdefghij/ABCDEFGHIJ/

### sed y/abcdefghij/ABCDEFGHIJ/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed y/abcdefghij/ABCDEFGHIJ/

### sed s/\(.\)\(.*\)/\2\1/;s/e/E/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/\(.\)\(.*\)/\2\1/;s/e/E/'

### sed s/\(.\)\(.*\)/\2\1/;s/e/E/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/\(.\)\(.*\)/\2\1/;s/e/E/'

### sed /one/!s/o/0/
printf 'one\ntwo\nthree\nfour\nfive' | sed '/one/!s/o/0/'

### sed /one/!s/o/0/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '/one/!s/o/0/'

### sed s/x*$/Z/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/x*$/Z/'

### sed s/x*$/Z/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/x*$/Z/'

### sed s/\(^\|[^0-9.]\)\([0-9]*\)\([0-9]\{3\}\)/\1\2,\3/g
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/\(^\|[^0-9.]\)\([0-9]*\)\([0-9]\{3\}\)/\1\2,\3/g'

### sed s/\(^\|[^0-9.]\)\([0-9]*\)\([0-9]\{3\}\)/\1\2,\3/g (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/\(^\|[^0-9.]\)\([0-9]*\)\([0-9]\{3\}\)/\1\2,\3/g'

### sed s/a/\\n/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/a/\
/'

### sed s/a/\\n/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/a/\
/'

### sed /o/{p\n}
printf 'one\ntwo\nthree\nfour\nfive' | sed '/o/{p
}'

### sed /o/{p\n} (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '/o/{p
}'

### sed /o/b\np
printf 'one\ntwo\nthree\nfour\nfive' | sed '/o/b
p'

### sed /o/b\np (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '/o/b
p'

### sed a\\nfoo\\nbar
printf 'one\ntwo\nthree\nfour\nfive' | sed 'a\
foo\
bar'

### sed a\\nfoo\\nbar (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'a\
foo\
bar'

### sed i\\n  x\\ny
printf 'one\ntwo\nthree\nfour\nfive' | sed 'i\
  x\
y'

### sed i\\n  x\\ny (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'i\
  x\
y'

### sed : end\nb end2\np\n:end2
printf 'one\ntwo\nthree\nfour\nfive' | sed ': end
b end2
p
:end2'

### sed : end\nb end2\np\n:end2 (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed ': end
b end2
p
:end2'

### sed r g\np
printf 'one\ntwo\nthree\nfour\nfive' | sed 'r g
p'

### sed r g\np (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 'r g
p'

### sed #n\np
printf 'one\ntwo\nthree\nfour\nfive' | sed '#n
p'

### sed #n\np (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '#n
p'

### sed 1{a foo\n}
printf 'one\ntwo\nthree\nfour\nfive' | sed '1{a foo
}'

### sed 1{a foo\n} (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '1{a foo
}'

### sed 1,2{c x\n}
printf 'one\ntwo\nthree\nfour\nfive' | sed '1,2{c x
}'

### sed 1,2{c x\n} (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '1,2{c x
}'

### sed s/o/a\\nb/
printf 'one\ntwo\nthree\nfour\nfive' | sed 's/o/a\
b/'

### sed s/o/a\\nb/ (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed 's/o/a\
b/'

### sed $i\\nx\\n  y
printf 'one\ntwo\nthree\nfour\nfive' | sed '$i\
x\
  y'

### sed $i\\nx\\n  y (2)
printf 'o|n/e\ntwo a\\b\nthree o,x\n\n' | sed '$i\
x\
  y'

### sed -n p
printf 'one\ntwo\nthree' | sed -n p

### sed -e p -e d
printf 'one\ntwo\nthree' | sed -e p -e d

### sed -n -f g
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed -n -f g

### sed -E s/(o)(n)/\2\1/
printf 'one\ntwo\nthree' | sed -E 's/(o)(n)/\2\1/'

### sed -n $p f g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed -n '$p' f g

### sed -n $= f g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed -n '$=' f g

### sed p nofile
printf 'one\ntwo\nthree' | sed p nofile

### sed -i p
printf 'one\ntwo\nthree' | sed -i p
echo "exit $?"
cat * 2>/dev/null

### sed --expression=p
printf 'one\ntwo\nthree' | sed --expression=p

### sed -n -e a\ -e foo
printf 'one\ntwo\nthree' | sed -n -e 'a\' -e foo

### sed -ne p
printf 'one\ntwo\nthree' | sed -ne p

### sed -i p f nofile
printf 'a\nfoo 1234567\nxx' > f
printf 'one\ntwo\nthree' | sed -i p f nofile
echo "exit $?"
cat * 2>/dev/null

### sed -n -i.bak p f
printf 'a\nfoo 1234567\nxx' > f
printf 'one\ntwo\nthree' | sed -n -i.bak p f
echo "exit $?"
cat * 2>/dev/null

### sed -i p nofile
printf 'one\ntwo\nthree' | sed -i p nofile
echo "exit $?"
cat * 2>/dev/null

### sed -f nofile
printf 'one\ntwo\nthree' | sed -f nofile

### sed -n p f - g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed -n p f - g

### sed 'w /nonexist/x'
printf 'one\ntwo\nthree' | sed 'w /nonexist/x'

### sed 'p;r g' f
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed 'p;r g' f

### sed G f
printf 'a\nfoo 1234567\nxx' > f
printf 'one\ntwo\nthree' | sed G f

### sed '' f g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed '' f g

### sed -n $p;1p f g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed -n '$p;1p' f g

### sed 'a x' f g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed 'a x' f g

### sed 'i x' f
printf 'a\nfoo 1234567\nxx' > f
printf 'one\ntwo\nthree' | sed 'i x' f

### sed -i s/f/X/ f g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed -i s/f/X/ f g
echo "exit $?"
cat * 2>/dev/null

### sed -i $d f g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed -i '$d' f g
echo "exit $?"
cat * 2>/dev/null

### sed -i '1i x' f g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed -i '1i x' f g
echo "exit $?"
cat * 2>/dev/null

### sed -r s/a+|b/X/g f
printf 'a\nfoo 1234567\nxx' > f
printf 'one\ntwo\nthree' | sed -r 's/a+|b/X/g' f

### sed -i -e s/a/b/ -e '$a end' f
printf 'a\nfoo 1234567\nxx' > f
printf 'one\ntwo\nthree' | sed -i -e s/a/b/ -e '$a end' f
echo "exit $?"
cat * 2>/dev/null

### sed -n $!{p} f g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed -n '$!{p}' f g

### sed '$!N;s/\n/ /' f g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed '$!N;s/\n/ /' f g

### sed -i 2q f g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed -i 2q f g
echo "exit $?"
cat * 2>/dev/null

### sed = f g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed = f g

### sed -i = f g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed -i = f g
echo "exit $?"
cat * 2>/dev/null

### sed -n /x/,$p f g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed -n '/x/,$p' f g

### sed -i 'w o' f g
printf 'a\nfoo 1234567\nxx' > f
printf 'foo\nX\n' > g
printf 'one\ntwo\nthree' | sed -i 'w o' f g
echo "exit $?"
cat * 2>/dev/null

### sed -E s/(^|[^0-9.])([0-9]+)([0-9]{3})/\1\2,\3/g f
printf 'a\nfoo 1234567\nxx' > f
printf 'one\ntwo\nthree' | sed -E 's/(^|[^0-9.])([0-9]+)([0-9]{3})/\1\2,\3/g' f
