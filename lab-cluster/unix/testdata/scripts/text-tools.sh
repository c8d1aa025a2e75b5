### head -3 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | head -3 n

### head -n3 n g
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | head -n3 n g

### head -n -12 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | head -n -12 n

### head -c 5 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | head -c 5 n

### head -c -30 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | head -c -30 n

### head -n 0 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | head -n 0 n

### head -n +2 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | head -n +2 n

### head -q -n1 n g
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | head -q -n1 n g

### head -v -n1 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | head -v -n1 n

### head -n 1k g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | head -n 1k g

### head -n x g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | head -n x g

### head -c 1b g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | head -c 1b g

### head -n2 -c3 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | head -n2 -c3 n

### head -12
printf 'in 1\nin 2\n' | head -12

### head -n1 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | head -n1 w

### head w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | head w

### head nofile
printf 'in 1\nin 2\n' | head nofile

### head nofile g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | head nofile g

### head d
mkdir -p d
printf '1\n' > d/x
printf 'in 1\nin 2\n' | head d

### head - g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | head - g

### head -n -0 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | head -n -0 n

### head -n -20 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | head -n -20 n

### head -5 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | head -5 n

### tail -3 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | tail -3 n

### tail -n3 n g
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | tail -n3 n g

### tail +14 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | tail +14 n

### tail -n +14 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | tail -n +14 n

### tail -c 4 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | tail -c 4 n

### tail -c +34 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | tail -c +34 n

### tail -n 0 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | tail -n 0 n

### tail -n +0 g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | tail -n +0 g

### tail -n +1 g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | tail -n +1 g

### tail -q n g
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | tail -q n g

### tail -v g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | tail -v g

### tail -n x g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | tail -n x g

### tail -n -2 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | tail -n -2 n

### tail w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | tail w

### tail -n1 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | tail -n1 w

### tail -n +20 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | tail -n +20 n

### tail -n 1 - n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | tail -n 1 - n

### tail nofile
printf 'in 1\nin 2\n' | tail nofile

### tail nofile g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | tail nofile g

### tail -c 0 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | tail -c 0 n

### tail -c 100 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | tail -c 100 n

### tail -c +1 g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | tail -c +1 g

### tail -1 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | tail -1 n

### wc w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | wc w

### wc -l w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | wc -l w

### wc -lw w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | wc -lw w

### wc -c w n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | wc -c w n

### wc -L w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | wc -L w

### wc -m w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | wc -m w

### wc w n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | wc w n

### wc
printf 'in 1\nin 2\n' | wc

### wc -l
printf 'in 1\nin 2\n' | wc -l

### wc -lc -
printf 'in 1\nin 2\n' | wc -lc -

### wc -wlc w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | wc -wlc w

### wc nofile g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | wc nofile g

### wc bin
printf '\000\001\002\003\004\005\006\007\010\t\n\013\014\015\016\017\020\021\022\023\024\025\026\027\030\031\032\033\034\035\036\037 !"#$%%&'"'"'()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[\\]^_`abcdefghijklmnopqrstuvwxyz{|}~\177\200\201\202\203\204\205\206\207\210\211\212\213\214\215\216\217\220\221\222\223\224\225\226\227\230\231\232\233\234\235\236\237\240\241\242\243\244\245\246\247\250\251\252\253\254\255\256\257\260\261\262\263\264\265\266\267\270\271\272\273\274\275\276\277\300\301\302\303\304\305\306\307\310\311\312\313\314\315\316\317\320\321\322\323\324\325\326\327\330\331\332\333\334\335\336\337\340\341\342\343\344\345\346\347\350\351\352\353\354\355\356\357\360\361\362\363\364\365\366\367\370\371\372\373\374\375\376\377hello world\000abc\000defgh' > bin
printf 'in 1\nin 2\n' | wc bin

### wc -L l t
printf '\ta\tb\n  c  d\n        e       f\tg\n a\n' > t
printf 'xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\nword word word word word word word word word word word word word word word word word word word word word word word word word \na\tb\n' > l
printf 'in 1\nin 2\n' | wc -L l t

### wc d
mkdir -p d
printf '1\n' > d/x
printf 'in 1\nin 2\n' | wc d

### tee o1
printf 'in 1\nin 2\n' | tee o1
echo "exit $?"
cat * 2>/dev/null

### tee -a g o2
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | tee -a g o2
echo "exit $?"
cat * 2>/dev/null

### tee nodir/x
printf 'in 1\nin 2\n' | tee nodir/x

### seq 3
printf 'in 1\nin 2\n' | seq 3

### seq 1 2 6
printf 'in 1\nin 2\n' | seq 1 2 6

### seq 5 -2 0
printf 'in 1\nin 2\n' | seq 5 -2 0

### seq 1 0.5 3
printf 'in 1\nin 2\n' | seq 1 0.5 3

### seq -w 8 11
printf 'in 1\nin 2\n' | seq -w 8 11

### seq -s, 3
printf 'in 1\nin 2\n' | seq -s, 3

### seq 3 1
printf 'in 1\nin 2\n' | seq 3 1

### seq 0 3
printf 'in 1\nin 2\n' | seq 0 3

### seq -w 1 0.25 2
printf 'in 1\nin 2\n' | seq -w 1 0.25 2

### seq -s \n 2
printf 'in 1\nin 2\n' | seq -s '\n' 2

### seq 1.0 3
printf 'in 1\nin 2\n' | seq 1.0 3

### seq -- -3 -1
printf 'in 1\nin 2\n' | seq -- -3 -1

### seq 1e2 101
printf 'in 1\nin 2\n' | seq 1e2 101

### seq 1 .5 2
printf 'in 1\nin 2\n' | seq 1 .5 2

### seq 10000000 10000001
printf 'in 1\nin 2\n' | seq 10000000 10000001

### seq 0.1 0.1 0.5
printf 'in 1\nin 2\n' | seq 0.1 0.1 0.5

### seq -w -- -1 10
printf 'in 1\nin 2\n' | seq -w -- -1 10

### seq 0 0.1 1
printf 'in 1\nin 2\n' | seq 0 0.1 1

### seq 1 10 1000
printf 'in 1\nin 2\n' | seq 1 10 1000

### cut -c1 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | cut -c1 w

### cut -c2-3 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | cut -c2-3 w

### cut -c-2 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | cut -c-2 w

### cut -c3- w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | cut -c3- w

### cut -c1,3 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | cut -c1,3 w

### cut -c3,1 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | cut -c3,1 w

### cut -c3,1 -D w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | cut -c3,1 -D w

### cut -b1-2,2-3 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | cut -b1-2,2-3 w

### cut -d: -f2 c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | cut -d: -f2 c

### cut -d: -f1,3 c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | cut -d: -f1,3 c

### cut -d: -f2- c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | cut -d: -f2- c

### cut -d: -f-2 c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | cut -d: -f-2 c

### cut -d: -f3,1 c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | cut -d: -f3,1 c

### cut -d: -s -f2 c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | cut -d: -s -f2 c

### cut -d: -f9 c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | cut -d: -f9 c

### cut -f2 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | cut -f2 w

### cut -d ' ' -f2 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | cut -d ' ' -f2 w

### cut -d: -f2 -O, c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | cut -d: -f2 -O, c

### cut -d: -f1-3 -O, c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | cut -d: -f1-3 -O, c

### cut -c0 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | cut -c0 w

### cut -f x w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | cut -f x w

### cut w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | cut w

### cut -c2-1 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | cut -c2-1 w

### cut -d: -c1 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | cut -d: -c1 w

### cut -d :: -f1 c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | cut -d :: -f1 c

### cut -D -d: -f3,1 c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | cut -D -d: -f3,1 c

### cut -s -c1 c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | cut -s -c1 c

### cut -d: -f1,1-2 c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | cut -d: -f1,1-2 c

### cut -c1 nofile g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | cut -c1 nofile g

### tr a-z A-Z
printf 'in 1\nin 2\n' | tr a-z A-Z

### tr -d i
printf 'in 1\nin 2\n' | tr -d i

### tr -d \n
printf 'in 1\nin 2\n' | tr -d '\n'

### tr -s n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | tr -s n

### tr -s ' ' \n
printf 'in 1\nin 2\n' | tr -s ' ' '\n'

### tr i x
printf 'in 1\nin 2\n' | tr i x

### tr in ab
printf 'in 1\nin 2\n' | tr in ab

### tr in a
printf 'in 1\nin 2\n' | tr in a

### tr -c a-z\n _
printf 'in 1\nin 2\n' | tr -c 'a-z\n' _

### tr -cd 0-9
printf 'in 1\nin 2\n' | tr -cd 0-9

### tr a
printf 'in 1\nin 2\n' | tr a

### tr [:lower:] [:upper:]
printf 'in 1\nin 2\n' | tr '[:lower:]' '[:upper:]'

### tr -s [:space:]
printf 'in 1\nin 2\n' | tr -s '[:space:]'

### tr [:digit:] X
printf 'in 1\nin 2\n' | tr '[:digit:]' X

### tr \151 X
printf 'in 1\nin 2\n' | tr '\151' X

### tr \n ,
printf 'in 1\nin 2\n' | tr '\n' ,

### tr -cs a-z \n
printf 'in 1\nin 2\n' | tr -cs a-z '\n'

### tr ' ' \t
printf 'in 1\nin 2\n' | tr ' ' '\t'

### tr a-c-e x
printf 'in 1\nin 2\n' | tr a-c-e x

### tr [a-z] [A-Z]
printf 'in 1\nin 2\n' | tr '[a-z]' '[A-Z]'

### tr 1- 2x
printf 'in 1\nin 2\n' | tr 1- 2x

### tr -- -x ab
printf 'in 1\nin 2\n' | tr -- -x ab

### tr -ds i n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | tr -ds i n

### tr \\ /
printf 'in 1\nin 2\n' | tr '\\' /

### tr i-k a-c
printf 'in 1\nin 2\n' | tr i-k a-c

### tr '' x
printf 'in 1\nin 2\n' | tr '' x

### uniq u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | uniq u

### uniq -c u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | uniq -c u

### uniq -d u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | uniq -d u

### uniq -u u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | uniq -u u

### uniq -i u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | uniq -i u

### uniq -ci u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | uniq -ci u

### uniq -f1 u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | uniq -f1 u

### uniq -s1 u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | uniq -s1 u

### uniq -w1 u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | uniq -w1 u

### uniq -cd u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | uniq -cd u

### uniq -du u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | uniq -du u

### uniq u out
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | uniq u out
echo "exit $?"
cat * 2>/dev/null

### uniq
printf 'in 1\nin 2\n' | uniq

### uniq nofile
printf 'in 1\nin 2\n' | uniq nofile

### uniq -z u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | uniq -z u

### uniq -f1 -s1 u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | uniq -f1 -s1 u

### rev w g
printf 'a b\tc\n  x y  z\nlast' > w
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | rev w g

### tac w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | tac w

### tac g w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | tac g w

### tac u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | tac u

### nl w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | nl w

### nl -b a u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | nl -b a u

### nl -b t u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf '\ta\tb\n  c  d\n        e       f\tg\n a\n' > t
printf 'in 1\nin 2\n' | nl -b t u

### nl -b n u
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | nl -b n u

### nl -s: -w3 -v10 -i5 u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | nl -s: -w3 -v10 -i5 u

### nl u g
printf 'foo\nX\n' > g
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | nl u g

### nl
printf 'in 1\nin 2\n' | nl

### paste g n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | paste g n

### paste -d, g n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | paste -d, g n

### paste -s n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | paste -s n

### paste -s -d, n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | paste -s -d, n

### paste -d ,: g n w
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'a b\tc\n  x y  z\nlast' > w
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | paste -d ,: g n w

### paste -s -d ,\n n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | paste -s -d ',\n' n

### paste - - n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | paste - - n

### paste - -
printf 'in 1\nin 2\n' | paste - -

### paste -d '' g n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | paste -d '' g n

### paste -d \0 g n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | paste -d '\0' g n

### paste nofile g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | paste nofile g

### fold -w 5 n l
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\nword word word word word word word word word word word word word word word word word word word word word word word word word \na\tb\n' > l
printf 'in 1\nin 2\n' | fold -w 5 n l

### fold l
printf 'xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\nword word word word word word word word word word word word word word word word word word word word word word word word word \na\tb\n' > l
printf 'in 1\nin 2\n' | fold l

### fold -s l
printf 'xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\nword word word word word word word word word word word word word word word word word word word word word word word word word \na\tb\n' > l
printf 'in 1\nin 2\n' | fold -s l

### fold -s -w 20 l
printf 'xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx\nword word word word word word word word word word word word word word word word word word word word word word word word word \na\tb\n' > l
printf 'in 1\nin 2\n' | fold -s -w 20 l

### fold -b -w 10 t
printf '\ta\tb\n  c  d\n        e       f\tg\n a\n' > t
printf 'in 1\nin 2\n' | fold -b -w 10 t

### fold -w3 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | fold -w3 w

### fold -w 0 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | fold -w 0 w

### fold -5 w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | fold -5 w

### expand t
printf '\ta\tb\n  c  d\n        e       f\tg\n a\n' > t
printf 'in 1\nin 2\n' | expand t

### expand -t 4 t
printf '\ta\tb\n  c  d\n        e       f\tg\n a\n' > t
printf 'in 1\nin 2\n' | expand -t 4 t

### expand -i t
printf '\ta\tb\n  c  d\n        e       f\tg\n a\n' > t
printf 'in 1\nin 2\n' | expand -i t

### expand -t4 -i t
printf '\ta\tb\n  c  d\n        e       f\tg\n a\n' > t
printf 'in 1\nin 2\n' | expand -t4 -i t

### unexpand t
printf '\ta\tb\n  c  d\n        e       f\tg\n a\n' > t
printf 'in 1\nin 2\n' | unexpand t

### unexpand -a t
printf '\ta\tb\n  c  d\n        e       f\tg\n a\n' > t
printf 'in 1\nin 2\n' | unexpand -a t

### unexpand -t 4 t
printf '\ta\tb\n  c  d\n        e       f\tg\n a\n' > t
printf 'in 1\nin 2\n' | unexpand -t 4 t

### unexpand -f t
printf '\ta\tb\n  c  d\n        e       f\tg\n a\n' > t
printf 'in 1\nin 2\n' | unexpand -f t

### unexpand -a -t 4 t
printf '\ta\tb\n  c  d\n        e       f\tg\n a\n' > t
printf 'in 1\nin 2\n' | unexpand -a -t 4 t

### unexpand -f -t4 t
printf '\ta\tb\n  c  d\n        e       f\tg\n a\n' > t
printf 'in 1\nin 2\n' | unexpand -f -t4 t

### strings bin
printf '\000\001\002\003\004\005\006\007\010\t\n\013\014\015\016\017\020\021\022\023\024\025\026\027\030\031\032\033\034\035\036\037 !"#$%%&'"'"'()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[\\]^_`abcdefghijklmnopqrstuvwxyz{|}~\177\200\201\202\203\204\205\206\207\210\211\212\213\214\215\216\217\220\221\222\223\224\225\226\227\230\231\232\233\234\235\236\237\240\241\242\243\244\245\246\247\250\251\252\253\254\255\256\257\260\261\262\263\264\265\266\267\270\271\272\273\274\275\276\277\300\301\302\303\304\305\306\307\310\311\312\313\314\315\316\317\320\321\322\323\324\325\326\327\330\331\332\333\334\335\336\337\340\341\342\343\344\345\346\347\350\351\352\353\354\355\356\357\360\361\362\363\364\365\366\367\370\371\372\373\374\375\376\377hello world\000abc\000defgh' > bin
printf 'in 1\nin 2\n' | strings bin

### strings -n 3 bin
printf '\000\001\002\003\004\005\006\007\010\t\n\013\014\015\016\017\020\021\022\023\024\025\026\027\030\031\032\033\034\035\036\037 !"#$%%&'"'"'()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[\\]^_`abcdefghijklmnopqrstuvwxyz{|}~\177\200\201\202\203\204\205\206\207\210\211\212\213\214\215\216\217\220\221\222\223\224\225\226\227\230\231\232\233\234\235\236\237\240\241\242\243\244\245\246\247\250\251\252\253\254\255\256\257\260\261\262\263\264\265\266\267\270\271\272\273\274\275\276\277\300\301\302\303\304\305\306\307\310\311\312\313\314\315\316\317\320\321\322\323\324\325\326\327\330\331\332\333\334\335\336\337\340\341\342\343\344\345\346\347\350\351\352\353\354\355\356\357\360\361\362\363\364\365\366\367\370\371\372\373\374\375\376\377hello world\000abc\000defgh' > bin
printf 'in 1\nin 2\n' | strings -n 3 bin

### strings -o bin
printf '\000\001\002\003\004\005\006\007\010\t\n\013\014\015\016\017\020\021\022\023\024\025\026\027\030\031\032\033\034\035\036\037 !"#$%%&'"'"'()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[\\]^_`abcdefghijklmnopqrstuvwxyz{|}~\177\200\201\202\203\204\205\206\207\210\211\212\213\214\215\216\217\220\221\222\223\224\225\226\227\230\231\232\233\234\235\236\237\240\241\242\243\244\245\246\247\250\251\252\253\254\255\256\257\260\261\262\263\264\265\266\267\270\271\272\273\274\275\276\277\300\301\302\303\304\305\306\307\310\311\312\313\314\315\316\317\320\321\322\323\324\325\326\327\330\331\332\333\334\335\336\337\340\341\342\343\344\345\346\347\350\351\352\353\354\355\356\357\360\361\362\363\364\365\366\367\370\371\372\373\374\375\376\377hello world\000abc\000defgh' > bin
printf 'in 1\nin 2\n' | strings -o bin

### strings -t x bin
printf '\000\001\002\003\004\005\006\007\010\t\n\013\014\015\016\017\020\021\022\023\024\025\026\027\030\031\032\033\034\035\036\037 !"#$%%&'"'"'()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[\\]^_`abcdefghijklmnopqrstuvwxyz{|}~\177\200\201\202\203\204\205\206\207\210\211\212\213\214\215\216\217\220\221\222\223\224\225\226\227\230\231\232\233\234\235\236\237\240\241\242\243\244\245\246\247\250\251\252\253\254\255\256\257\260\261\262\263\264\265\266\267\270\271\272\273\274\275\276\277\300\301\302\303\304\305\306\307\310\311\312\313\314\315\316\317\320\321\322\323\324\325\326\327\330\331\332\333\334\335\336\337\340\341\342\343\344\345\346\347\350\351\352\353\354\355\356\357\360\361\362\363\364\365\366\367\370\371\372\373\374\375\376\377hello world\000abc\000defgh' > bin
printf 'in 1\nin 2\n' | strings -t x bin

### strings -f bin g
printf 'foo\nX\n' > g
printf '\000\001\002\003\004\005\006\007\010\t\n\013\014\015\016\017\020\021\022\023\024\025\026\027\030\031\032\033\034\035\036\037 !"#$%%&'"'"'()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[\\]^_`abcdefghijklmnopqrstuvwxyz{|}~\177\200\201\202\203\204\205\206\207\210\211\212\213\214\215\216\217\220\221\222\223\224\225\226\227\230\231\232\233\234\235\236\237\240\241\242\243\244\245\246\247\250\251\252\253\254\255\256\257\260\261\262\263\264\265\266\267\270\271\272\273\274\275\276\277\300\301\302\303\304\305\306\307\310\311\312\313\314\315\316\317\320\321\322\323\324\325\326\327\330\331\332\333\334\335\336\337\340\341\342\343\344\345\346\347\350\351\352\353\354\355\356\357\360\361\362\363\364\365\366\367\370\371\372\373\374\375\376\377hello world\000abc\000defgh' > bin
printf 'in 1\nin 2\n' | strings -f bin g

### shuf -n 0 g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | shuf -n 0 g

### shuf -i 5-5
printf 'in 1\nin 2\n' | shuf -i 5-5

### shuf -i 5-4
printf 'in 1\nin 2\n' | shuf -i 5-4

### shuf -i x
printf 'in 1\nin 2\n' | shuf -i x

### shuf -e a
printf 'in 1\nin 2\n' | shuf -e a

### factor 12 97 1 0
printf 'in 1\nin 2\n' | factor 12 97 1 0

### factor 1000000007 123456789
printf 'in 1\nin 2\n' | factor 1000000007 123456789

### sort -c so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -c so

### sort -cu ve
printf '1.10\n1.9\n1.2.3\nv1\n' > ve
printf 'in 1\nin 2\n' | sort -cu ve

### sort -n nu
printf '3K\n1M\n2\n10\n-5\n1.5\nabc\n0x1f\n1e3\n' > nu
printf 'in 1\nin 2\n' | sort -n nu

### sort -g nu
printf '3K\n1M\n2\n10\n-5\n1.5\nabc\n0x1f\n1e3\n' > nu
printf 'in 1\nin 2\n' | sort -g nu

### sort -V ve
printf '1.10\n1.9\n1.2.3\nv1\n' > ve
printf 'in 1\nin 2\n' | sort -V ve

### sort -k x so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -k x so

### sort -k0 so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -k0 so

### sort -t ab so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -t ab so

### sort -k2 so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -k2 so

### sort -k2n so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -k2n so

### sort -k2,2 so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -k2,2 so

### sort -k2,2n -k1,1r so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -k2,2n -k1,1r so

### sort -rn -k2 so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -rn -k2 so

### sort -uk1,1 so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -uk1,1 so

### sort -b -k2 so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -b -k2 so

### sort -t ' ' -k2 so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -t ' ' -k2 so

### sort -f so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -f so

### sort -fu so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -fu so

### sort -k1.2 so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -k1.2 so

### sort -k1,1 -s so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -k1,1 -s so

### sort -k 2.1b,2.1 so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -k 2.1b,2.1 so

### sort '-t ' -k3,3 so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort '-t ' -k3,3 so

### sort -M so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -M so

### sort -m so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -m so

### sort -r -k1,1 so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -r -k1,1 so

### sort -s -r -k1,1 so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -s -r -k1,1 so

### sort -nr nu
printf '3K\n1M\n2\n10\n-5\n1.5\nabc\n0x1f\n1e3\n' > nu
printf 'in 1\nin 2\n' | sort -nr nu

### sort so g
printf 'foo\nX\n' > g
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort so g

### sort nofile so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort nofile so

### sort -o so so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -o so so
echo "exit $?"
cat * 2>/dev/null

### sort -o new g n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | sort -o new g n
echo "exit $?"
cat * 2>/dev/null

### sort -z so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -z so

### sort -u u
printf 'a\na\nb\nA\na x\nb x\nb x\n\n\nc' > u
printf 'in 1\nin 2\n' | sort -u u

### sort -d c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | sort -d c

### sort -t: -k2,2 c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | sort -t: -k2,2 c

### sort -t: -k2 c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | sort -t: -k2 c

### sort -t: -k3r -k1 c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | sort -t: -k3r -k1 c

### sort -k1,1n -k2,2 nu
printf '3K\n1M\n2\n10\n-5\n1.5\nabc\n0x1f\n1e3\n' > nu
printf 'in 1\nin 2\n' | sort -k1,1n -k2,2 nu

### sort w
printf 'a b\tc\n  x y  z\nlast' > w
printf 'in 1\nin 2\n' | sort w

### sort -n n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | sort -n n

### sort -rn n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | sort -rn n

### sort -k1.2,1.3 n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf 'in 1\nin 2\n' | sort -k1.2,1.3 n

### sort
printf 'in 1\nin 2\n' | sort

### sort -k2,2b -k1 so
printf 'b 10 x\na 9 y\nB 2 z\na 10 a\n\nc  3\n' > so
printf 'in 1\nin 2\n' | sort -k2,2b -k1 so

### sort -V nu n
printf '1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11\n12\n13\n14\n15\n' > n
printf '3K\n1M\n2\n10\n-5\n1.5\nabc\n0x1f\n1e3\n' > nu
printf 'in 1\nin 2\n' | sort -V nu n

### sort -t: -u -k1,1 c
printf 'a:b:c:d\n1:2:3\nnone\n::x\na b c\n' > c
printf 'in 1\nin 2\n' | sort -t: -u -k1,1 c

### expr
printf 'in 1\nin 2\n' | expr

### expr 1 + 2
printf 'in 1\nin 2\n' | expr 1 + 2

### expr 1 + 2 * 3
printf 'in 1\nin 2\n' | expr 1 + 2 '*' 3

### expr ( 1 + 2 ) * 3
printf 'in 1\nin 2\n' | expr '(' 1 + 2 ')' '*' 3

### expr 5 / 2
printf 'in 1\nin 2\n' | expr 5 / 2

### expr -5 / 2
printf 'in 1\nin 2\n' | expr -5 / 2

### expr -5 % 3
printf 'in 1\nin 2\n' | expr -5 % 3

### expr 5 / 0
printf 'in 1\nin 2\n' | expr 5 / 0

### expr a + 1
printf 'in 1\nin 2\n' | expr a + 1

### expr abc : a\(.\)c
printf 'in 1\nin 2\n' | expr abc : 'a\(.\)c'

### expr abc : a.
printf 'in 1\nin 2\n' | expr abc : a.

### expr abc : b
printf 'in 1\nin 2\n' | expr abc : b

### expr length abcd
printf 'in 1\nin 2\n' | expr length abcd

### expr substr abcdef 2 3
printf 'in 1\nin 2\n' | expr substr abcdef 2 3

### expr substr abc 0 2
printf 'in 1\nin 2\n' | expr substr abc 0 2

### expr index abc cb
printf 'in 1\nin 2\n' | expr index abc cb

### expr match abc a.*
printf 'in 1\nin 2\n' | expr match abc 'a.*'

### expr 1 = 1
printf 'in 1\nin 2\n' | expr 1 = 1

### expr a = b
printf 'in 1\nin 2\n' | expr a = b

### expr 1 < 2
printf 'in 1\nin 2\n' | expr 1 '<' 2

### expr 10 < 9
printf 'in 1\nin 2\n' | expr 10 '<' 9

### expr a < b
printf 'in 1\nin 2\n' | expr a '<' b

### expr 1 | 0
printf 'in 1\nin 2\n' | expr 1 '|' 0

### expr 0 | 2
printf 'in 1\nin 2\n' | expr 0 '|' 2

### expr '' | ''
printf 'in 1\nin 2\n' | expr '' '|' ''

### expr 1 & 0
printf 'in 1\nin 2\n' | expr 1 '&' 0

### expr 1 & 5
printf 'in 1\nin 2\n' | expr 1 '&' 5

### expr 1 +
printf 'in 1\nin 2\n' | expr 1 +

### expr 1 2
printf 'in 1\nin 2\n' | expr 1 2

### expr quote length
printf 'in 1\nin 2\n' | expr quote length

### expr 01 + 1
printf 'in 1\nin 2\n' | expr 01 + 1

### expr 1 != 2
printf 'in 1\nin 2\n' | expr 1 '!=' 2

### expr 1 == 1
printf 'in 1\nin 2\n' | expr 1 == 1

### expr 3 - 3
printf 'in 1\nin 2\n' | expr 3 - 3

### expr 0
printf 'in 1\nin 2\n' | expr 0

### expr ''
printf 'in 1\nin 2\n' | expr ''

### expr abc
printf 'in 1\nin 2\n' | expr abc

### expr 9223372036854775807 + 1
printf 'in 1\nin 2\n' | expr 9223372036854775807 + 1

### expr abc : \(z\)
printf 'in 1\nin 2\n' | expr abc : '\(z\)'

### expr 1 - -1
printf 'in 1\nin 2\n' | expr 1 - -1

### expr ' 1' + 1
printf 'in 1\nin 2\n' | expr ' 1' + 1

### expr -- 1 + 1
printf 'in 1\nin 2\n' | expr -- 1 + 1

### expr ( 1
printf 'in 1\nin 2\n' | expr '(' 1

### expr 5 % 0
printf 'in 1\nin 2\n' | expr 5 % 0

### expr abc | 1
printf 'in 1\nin 2\n' | expr abc '|' 1

### expr a.b.c : .*\.
printf 'in 1\nin 2\n' | expr a.b.c : '.*\.'

### expr 1 >= 1
printf 'in 1\nin 2\n' | expr 1 '>=' 1

### expr length
printf 'in 1\nin 2\n' | expr length
