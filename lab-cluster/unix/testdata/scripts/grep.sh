### grep foo f g
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nX\n' > g
printf 'foo\nin foo\n' | grep foo f g

### grep foo nofile f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep foo nofile f

### grep -s foo nofile
printf 'foo\nin foo\n' | grep -s foo nofile

### grep -q foo nofile f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -q foo nofile f

### grep foo d
mkdir -p d
printf 'foo\n' > d/x
mkdir -p d/e
printf 'foo\n' > d/e/y
printf 'foo\nin foo\n' | grep foo d

### grep -c foo f g
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nX\n' > g
printf 'foo\nin foo\n' | grep -c foo f g

### grep -l foo f g
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nX\n' > g
printf 'foo\nin foo\n' | grep -l foo f g

### grep -L foo f g
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nX\n' > g
printf 'foo\nin foo\n' | grep -L foo f g

### grep -n -o foo f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -n -o foo f

### grep -no foo f g
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nX\n' > g
printf 'foo\nin foo\n' | grep -no foo f g

### grep -A1 -n foo f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -A1 -n foo f

### grep -C1 X f g
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nX\n' > g
printf 'foo\nin foo\n' | grep -C1 X f g

### grep foo h
printf 'bin\000foo\n' > h
printf 'foo\nin foo\n' | grep foo h

### grep -v foo f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -v foo f

### grep -m1 foo f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -m1 foo f

### grep -m1 -A2 foo f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -m1 -A2 foo f

### grep -e a -e X f g
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nX\n' > g
printf 'foo\nin foo\n' | grep -e a -e X f g

### grep -w foo f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -w foo f

### grep -x foo g
printf 'foo\nX\n' > g
printf 'foo\nin foo\n' | grep -x foo g

### grep -vc foo f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -vc foo f

### grep -oi FOO f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -oi FOO f

### grep -E -w fo|foo f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -E -w 'fo|foo' f

### grep -wo fo f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -wo fo f

### grep -H foo g
printf 'foo\nX\n' > g
printf 'foo\nin foo\n' | grep -H foo g

### grep -h foo f g
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nX\n' > g
printf 'foo\nin foo\n' | grep -h foo f g

### grep -l foo f f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -l foo f f

### grep -lv foo f g
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nX\n' > g
printf 'foo\nin foo\n' | grep -lv foo f g

### grep -f g f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nX\n' > g
printf 'foo\nin foo\n' | grep -f g f

### grep -f /dev/null f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -f /dev/null f

### grep -f nofile f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -f nofile f

### grep [ f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep '[' f

### grep -m0 foo f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -m0 foo f

### grep -Fx foo g
printf 'foo\nX\n' > g
printf 'foo\nin foo\n' | grep -Fx foo g

### grep -Fw foo f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -Fw foo f

### grep -Fo o f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -Fo o f
echo "exit $?"
cat * 2>/dev/null

### grep -z foo f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -z foo f

### grep -A x foo f
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nin foo\n' | grep -A x foo f

### grep -lc foo f g
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nX\n' > g
printf 'foo\nin foo\n' | grep -lc foo f g

### grep -Lc foo f g
printf 'a\nfoo bar\nbaz foo foo\n\nqux' > f
printf 'foo\nX\n' > g
printf 'foo\nin foo\n' | grep -Lc foo f g

### grep -o -e foo -e bar k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -o -e foo -e bar k

### grep -Fo -e foo -e bar k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -Fo -e foo -e bar k

### grep -Foi -e FOO k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -Foi -e FOO k

### grep -Fwo foo k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -Fwo foo k

### grep -wo foo k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -wo foo k

### grep -ow f[o]* k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -ow 'f[o]*' k

### grep -c -m1 foo k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -c -m1 foo k

### grep -o x* k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -o 'x*' k

### grep -o ^a k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -o '^a' k

### grep -o ^abc k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -o '^abc' k

### grep -Ex foo|foo.bar k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -Ex 'foo|foo.bar' k

### grep -nH foo -
printf 'foo\nin foo\n' | grep -nH foo -

### grep -c foo - k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -c foo - k

### grep -A1 foo.bar k k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -A1 foo.bar k k

### grep -A1 abc k k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -A1 abc k k

### grep -C1 -e bar.f k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -C1 -e bar.f k

### grep -n -B1 -e abc k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -n -B1 -e abc k

### grep -A1 -B1 -e [ae] s
printf 'a\nb\nc\nd\ne\nf\ng\n' > s
printf 'foo\nin foo\n' | grep -A1 -B1 -e '[ae]' s

### grep -n -A1 -B1 -e [ad] s
printf 'a\nb\nc\nd\ne\nf\ng\n' > s
printf 'foo\nin foo\n' | grep -n -A1 -B1 -e '[ad]' s

### grep -A0 [ad] s
printf 'a\nb\nc\nd\ne\nf\ng\n' > s
printf 'foo\nin foo\n' | grep -A0 '[ad]' s

### grep -o -A1 [ad] s
printf 'a\nb\nc\nd\ne\nf\ng\n' > s
printf 'foo\nin foo\n' | grep -o -A1 '[ad]' s

### grep -c -A1 [ad] s
printf 'a\nb\nc\nd\ne\nf\ng\n' > s
printf 'foo\nin foo\n' | grep -c -A1 '[ad]' s

### grep -vn -A1 [ad] s
printf 'a\nb\nc\nd\ne\nf\ng\n' > s
printf 'foo\nin foo\n' | grep -vn -A1 '[ad]' s

### grep --color=auto a s
printf 'a\nb\nc\nd\ne\nf\ng\n' > s
printf 'foo\nin foo\n' | grep --color=auto a s

### grep -r a s d/x
printf 'a\nb\nc\nd\ne\nf\ng\n' > s
mkdir -p d
printf 'foo\n' > d/x
printf 'foo\nin foo\n' | grep -r a s d/x

### grep -wx foo k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -wx foo k

### grep -Fi FOO k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -Fi FOO k

### grep -E foo| -o k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -E 'foo|' -o k

### grep -e foo -f g k
printf 'foo\nX\n' > g
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -e foo -f g k

### grep -m -1 foo k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -m -1 foo k

### grep -m 2k foo k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -m 2k foo k

### grep -ho foo k k
printf 'foo bar\nbar foo\nfoofoo foo\nabcabc\n' > k
printf 'foo\nin foo\n' | grep -ho foo k k

### grep -rL foo d
mkdir -p d
printf 'foo\n' > d/x
mkdir -p d/e
printf 'foo\n' > d/e/y
printf 'foo\nin foo\n' | grep -rL foo d

### grep -oE -e *a
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '*a'

### grep -oE -e a**
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a**'

### grep -oE -e a{
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a{'

### grep -oE -e a{1
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a{1'

### grep -oE -e a{1,2
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a{1,2'

### grep -oE -e a{,2}
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a{,2}'

### grep -oE -e a)
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a)'

### grep -oE -e (a
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '(a'

### grep -oE -e ()
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '()'

### grep -oE -e a||b
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a||b'

### grep -oE -e |a
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '|a'

### grep -oE -e a{2}{3}
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a{2}{3}'

### grep -oE -e [a
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '[a'

### grep -oE -e a\
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a\'

### grep -oE -e [[:foo:]]
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '[[:foo:]]'

### grep -oE -e [b-a]
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '[b-a]'

### grep -oE -e a+*
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a+*'

### grep -oE -e ^*
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '^*'

### grep -oE -e x{1,99999}
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'x{1,99999}'

### grep -oE -e a{3,1}
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a{3,1}'

### grep -oE -e \1
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '\1'

### grep -oE -e (a)\2
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '(a)\2'

### grep -oE -e +
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e +

### grep -oE -e (*a)
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '(*a)'

### grep -oE -e (|a)
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '(|a)'

### grep -oE -e a{x
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a{x'

### grep -oE -e a\{
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a\{'

### grep -oE -e [[.a.]]
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '[[.a.]]'

### grep -oE -e [[.space.]]
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '[[.space.]]'

### grep -oE -e [[=a=]b]
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '[[=a=]b]'

### grep -oE -e a^b
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a^b'

### grep -oE -e a$b
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a$b'

### grep -oE -e $a
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '$a'

### grep -oE -e \/
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '\/'

### grep -oE -e \d
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '\d'

### grep -oE -e (a|ab)(c|bcd)
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '(a|ab)(c|bcd)'

### grep -oE -e (ab?)*
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '(ab?)*'

### grep -oE -e [^a]
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '[^a]'

### grep -oE -e a.*b
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a.*b'

### grep -oE -e (.)\1
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '(.)\1'

### grep -oE -e \<a
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '\<a'

### grep -oE -e a\>
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a\>'

### grep -oE -e \ba
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '\ba'

### grep -oE -e []a]
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '[]a]'

### grep -oE -e [^]a]
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '[^]a]'

### grep -oE -e [a-]
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '[a-]'

### grep -oE -e a\|b
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a\|b'

### grep -oE -e x*
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'x*'

### grep -oE -e (a*)(ab)*
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '(a*)(ab)*'

### grep -oE -e (a|b)*\1
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '(a|b)*\1'

### grep -oE -e ^(a|b)*$
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '^(a|b)*$'

### grep -oE -e ()*a
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '()*a'

### grep -oE -e (a+)+$
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '(a+)+$'

### grep -oE -e \w+
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '\w+'

### grep -oE -e \W
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '\W'

### grep -oE -e a?b?c?
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a?b?c?'

### grep -oE -e [[:alpha:][:digit:]]+
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '[[:alpha:][:digit:]]+'

### grep -oE -e [a-c-e]
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '[a-c-e]'

### grep -oE -e {1}a
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '{1}a'

### grep -oE -e a|*b
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e 'a|*b'

### grep -oE -e (a|b){2}
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '(a|b){2}'

### grep -oE -e (^a|b$)
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '(^a|b$)'

### grep -oE -e (a)(b)\2
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '(a)(b)\2'

### grep -oE -e .{3}
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '.{3}'

### grep -oE -e ''
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e ''

### grep -oE -e \.
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '\.'

### grep -oE -e [.]
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '[.]'

### grep -oE -e [\n]
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -oE -e '[\n]'

### grep -o -e *a
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e '*a'

### grep -o -e a**
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a**'

### grep -o -e a\{
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a\{'

### grep -o -e a\{1
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a\{1'

### grep -o -e a\{,2\}
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a\{,2\}'

### grep -o -e a\)
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a\)'

### grep -o -e \(a
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e '\(a'

### grep -o -e \(\)
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e '\(\)'

### grep -o -e a\|b
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a\|b'

### grep -o -e \(*a\)
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e '\(*a\)'

### grep -o -e \(^a\)
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e '\(^a\)'

### grep -o -e a\{3,1\}
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a\{3,1\}'

### grep -o -e ^*a
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e '^*a'

### grep -o -e a^b
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a^b'

### grep -o -e a$b
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a$b'

### grep -o -e a\+
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a\+'

### grep -o -e \+a
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e '\+a'

### grep -o -e \?a
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e '\?a'

### grep -o -e a\{1,2\}\{2\}
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a\{1,2\}\{2\}'

### grep -o -e \(a$\)
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e '\(a$\)'

### grep -o -e [a\]b]
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e '[a\]b]'

### grep -o -e \{1\}
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e '\{1\}'

### grep -o -e a\|*b
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a\|*b'

### grep -o -e a+b
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e a+b

### grep -o -e a?b
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a?b'

### grep -o -e (a)
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e '(a)'

### grep -o -e \(a\|b\)\1
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e '\(a\|b\)\1'

### grep -o -e a\?b
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a\?b'

### grep -o -e a$\|b
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a$\|b'

### grep -o -e \(a\)*
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e '\(a\)*'

### grep -o -e x\(^a\)
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'x\(^a\)'

### grep -o -e a*\{2\}
printf 'a{1*aab+a\nabcd\naabb.a\nab ab\n\n' | grep -o -e 'a*\{2\}'
