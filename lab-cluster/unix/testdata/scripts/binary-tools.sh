### diff d1 d2
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'a\nB\nc\nd\ne\nf\ng\nh\nX\ni\nj' > d2
printf 'in 1\nin 2\n' | diff d1 d2

### diff -u d1 d2
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'a\nB\nc\nd\ne\nf\ng\nh\nX\ni\nj' > d2
printf 'in 1\nin 2\n' | diff -u d1 d2

### diff -q d1 d2
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'a\nB\nc\nd\ne\nf\ng\nh\nX\ni\nj' > d2
printf 'in 1\nin 2\n' | diff -q d1 d2

### diff d1 d1
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'in 1\nin 2\n' | diff d1 d1

### diff -s d1 d1
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'in 1\nin 2\n' | diff -s d1 d1

### diff -U0 d1 d2
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'a\nB\nc\nd\ne\nf\ng\nh\nX\ni\nj' > d2
printf 'in 1\nin 2\n' | diff -U0 d1 d2

### diff -U 1 d1 d2
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'a\nB\nc\nd\ne\nf\ng\nh\nX\ni\nj' > d2
printf 'in 1\nin 2\n' | diff -U 1 d1 d2

### diff -r A B
mkdir -p A
printf '1\n2\n' > A/x
mkdir -p B
printf '1\n3\n' > B/x
mkdir -p A
printf 'o\n' > A/only
mkdir -p B
printf 'p\n' > B/new
printf 'in 1\nin 2\n' | diff -r A B

### diff -rN A B
mkdir -p A
printf '1\n2\n' > A/x
mkdir -p B
printf '1\n3\n' > B/x
mkdir -p A
printf 'o\n' > A/only
mkdir -p B
printf 'p\n' > B/new
printf 'in 1\nin 2\n' | diff -rN A B

### diff A B
mkdir -p A
printf '1\n2\n' > A/x
mkdir -p B
printf '1\n3\n' > B/x
mkdir -p A
printf 'o\n' > A/only
mkdir -p B
printf 'p\n' > B/new
printf 'in 1\nin 2\n' | diff A B

### diff -L one -L two d1 d2
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'a\nB\nc\nd\ne\nf\ng\nh\nX\ni\nj' > d2
printf 'in 1\nin 2\n' | diff -L one -L two d1 d2

### diff -i d1 d2
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'a\nB\nc\nd\ne\nf\ng\nh\nX\ni\nj' > d2
printf 'in 1\nin 2\n' | diff -i d1 d2

### diff -b sp sp2
printf 'a  b\nc\n' > sp
printf 'a b\nC\n\n' > sp2
printf 'in 1\nin 2\n' | diff -b sp sp2

### diff -w sp sp2
printf 'a  b\nc\n' > sp
printf 'a b\nC\n\n' > sp2
printf 'in 1\nin 2\n' | diff -w sp sp2

### diff -B sp sp2
printf 'a  b\nc\n' > sp
printf 'a b\nC\n\n' > sp2
printf 'in 1\nin 2\n' | diff -B sp sp2

### diff -qr A B
mkdir -p A
printf '1\n2\n' > A/x
mkdir -p B
printf '1\n3\n' > B/x
mkdir -p A
printf 'o\n' > A/only
mkdir -p B
printf 'p\n' > B/new
printf 'in 1\nin 2\n' | diff -qr A B

### diff d1 -
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'in 1\nin 2\n' | diff d1 -

### diff h g
printf 'bin\000foo\n' > h
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | diff h g

### diff d3 g
printf '' > d3
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | diff d3 g

### diff g d3
printf '' > d3
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | diff g d3

### diff nofile g
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | diff nofile g

### cmp d1 d2
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'a\nB\nc\nd\ne\nf\ng\nh\nX\ni\nj' > d2
printf 'in 1\nin 2\n' | cmp d1 d2

### cmp -l d1 d2
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'a\nB\nc\nd\ne\nf\ng\nh\nX\ni\nj' > d2
printf 'in 1\nin 2\n' | cmp -l d1 d2

### cmp -s d1 d2
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'a\nB\nc\nd\ne\nf\ng\nh\nX\ni\nj' > d2
printf 'in 1\nin 2\n' | cmp -s d1 d2

### cmp d1 d1
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'in 1\nin 2\n' | cmp d1 d1

### cmp d1
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'in 1\nin 2\n' | cmp d1

### cmp e1 d1
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf a > e1
printf 'in 1\nin 2\n' | cmp e1 d1

### cmp -n 2 d1 d2
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'a\nB\nc\nd\ne\nf\ng\nh\nX\ni\nj' > d2
printf 'in 1\nin 2\n' | cmp -n 2 d1 d2

### cmp d1 d2 2 2
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'a\nB\nc\nd\ne\nf\ng\nh\nX\ni\nj' > d2
printf 'in 1\nin 2\n' | cmp d1 d2 2 2

### cmp d1 nofile
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'in 1\nin 2\n' | cmp d1 nofile

### less d1
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'in 1\nin 2\n' | less d1

### more d1 g
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'foo\nX\n' > g
printf 'in 1\nin 2\n' | more d1 g

### less nofile
printf 'in 1\nin 2\n' | less nofile

### od x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od x1

### od -c x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -c x1

### od -x x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -x x1

### od -tx1 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -tx1 x1

### od -An -tx1 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -An -tx1 x1

### od -b x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -b x1

### od -d x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -d x1

### od -t x1 -N 5 -j 2 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -t x1 -N 5 -j 2 x1

### od -A x -t x4 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -A x -t x4 x1

### od -A d -t d1 x1
printf 'a\nb\nc\nd\ne\nf\ng\nh\ni\nj\n' > d1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -A d -t d1 x1

### od -t u1 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -t u1 x1

### od -a x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -a x1

### od -t c -t x1 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -t c -t x1 x1

### od z
printf '\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000' > z
printf 'in 1\nin 2\n' | od z

### od -v -N 40 z
printf '\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000' > z
printf 'in 1\nin 2\n' | od -v -N 40 z

### od -w4 -tx1 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -w4 -tx1 x1

### od -tx2 -An -N3 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -tx2 -An -N3 x1

### od -i x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -i x1

### od -to1 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -to1 x1

### od -vAn -N4 -tu4 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -vAn -N4 -tu4 x1

### od -f x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -f x1

### od -s x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -s x1

### od
printf 'in 1\nin 2\n' | od

### od -An -c
printf 'in 1\nin 2\n' | od -An -c

### od -tx8 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | od -tx8 x1

### od nofile
printf 'in 1\nin 2\n' | od nofile

### hexdump x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | hexdump x1

### hexdump -C x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | hexdump -C x1

### hexdump -c x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | hexdump -c x1

### hexdump -b x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | hexdump -b x1

### hexdump -d x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | hexdump -d x1

### hexdump -x x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | hexdump -x x1

### hexdump -o x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | hexdump -o x1

### hexdump -C z
printf '\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000' > z
printf 'in 1\nin 2\n' | hexdump -C z

### hexdump -v -n 20 z
printf '\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000' > z
printf 'in 1\nin 2\n' | hexdump -v -n 20 z

### hexdump -s 3 -n 4 -C x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | hexdump -s 3 -n 4 -C x1

### hexdump -e '16/1 "%02x " "\n"' x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | hexdump -e '16/1 "%02x " "\n"' x1

### hexdump -ve '1/1 "%.2x"' x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | hexdump -ve '1/1 "%.2x"' x1

### hexdump -n 4 -e '1/4 "%08x" "\n"' x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | hexdump -n 4 -e '1/4 "%08x" "\n"' x1

### hexdump -C
printf 'in 1\nin 2\n' | hexdump -C

### hexdump -C d3
printf '' > d3
printf 'in 1\nin 2\n' | hexdump -C d3

### xxd x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | xxd x1

### xxd -p x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | xxd -p x1

### xxd -i x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | xxd -i x1

### xxd -g1 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | xxd -g1 x1

### xxd -c 8 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | xxd -c 8 x1

### xxd -l 5 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | xxd -l 5 x1

### xxd -s 3 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | xxd -s 3 x1

### xxd -c 4 -g 4 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | xxd -c 4 -g 4 x1

### xxd -o 16 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | xxd -o 16 x1

### xxd -p z
printf '\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000\000' > z
printf 'in 1\nin 2\n' | xxd -p z

### xxd -i
printf 'in 1\nin 2\n' | xxd -i

### xxd -g 4 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | xxd -g 4 x1

### xxd -g 0 x1
printf 'hello world\n\t\000\377\001abcdefghij' > x1
printf 'in 1\nin 2\n' | xxd -g 0 x1

### xxd -r -p
printf '6869 0a\n' | xxd -r -p

### xxd -r
printf '00000000: 6869 0a  hi.\n' | xxd -r

### bc # calculator: 1+2
printf '1+2\n' | bc

### bc # calculator: 10/3
printf '10/3\n' | bc

### bc # calculator: scale=2; 10/3
printf 'scale=2; 10/3\n' | bc

### bc # calculator: scale=3;2/3;-2/3
printf 'scale=3;2/3;-2/3\n' | bc

### bc # calculator: 2^10
printf '2^10\n' | bc

### bc # calculator: 2^-1
printf '2^-1\n' | bc

### bc # calculator: scale=5;2^-1
printf 'scale=5;2^-1\n' | bc

### bc # calculator: 1.5*2.25
printf '1.5*2.25\n' | bc

### bc # calculator: scale=1;1.55*2.25
printf 'scale=1;1.55*2.25\n' | bc

### bc # calculator: 7%3
printf '7%%3\n' | bc

### bc # calculator: -7%3
printf '-7%%3\n' | bc

### bc # calculator: scale=2;7%3
printf 'scale=2;7%%3\n' | bc

### bc # calculator: 1.5>1
printf '1.5>1\n' | bc

### bc # calculator: 1<0 || 1
printf '1<0 || 1\n' | bc

### bc # calculator: (1+2)*3
printf '(1+2)*3\n' | bc

### bc # calculator: x=5;x*2
printf 'x=5;x*2\n' | bc

### bc # calculator: x=5;x+=2;x
printf 'x=5;x+=2;x\n' | bc

### bc # calculator: sqrt(16)
printf 'sqrt(16)\n' | bc

### bc # calculator: scale=4;sqrt(2)
printf 'scale=4;sqrt(2)\n' | bc

### bc # calculator: length(123.45)
printf 'length(123.45)\n' | bc

### bc # calculator: scale(1.234)
printf 'scale(1.234)\n' | bc

### bc # calculator: obase=16;255
printf 'obase=16;255\n' | bc

### bc # calculator: ibase=16;FF
printf 'ibase=16;FF\n' | bc

### bc # calculator: obase=2;10
printf 'obase=2;10\n' | bc

### bc # calculator: ibase=2;1010
printf 'ibase=2;1010\n' | bc

### bc # calculator: obase=16;ibase=16;FF
printf 'obase=16;ibase=16;FF\n' | bc

### bc # calculator: "hi "; 3
printf '"hi "; 3\n' | bc

### bc # calculator: print "a",1,"\n"
printf 'print "a",1,"\\n"\n' | bc

### bc # calculator: define f(x){return x*2}\nf(4)
printf 'define f(x){return x*2}\nf(4)\n' | bc

### bc # calculator: for(i=0;i<3;i++) i
printf 'for(i=0;i<3;i++) i\n' | bc

### bc # calculator: i=0;while(i<2){i;i+=1}
printf 'i=0;while(i<2){i;i+=1}\n' | bc

### bc # calculator: if(1){5}else{6}
printf 'if(1){5}else{6}\n' | bc

### bc # calculator: if(0) 5 else 6
printf 'if(0) 5 else 6\n' | bc

### bc # calculator: 1/0
printf '1/0\n' | bc

### bc # calculator: a
printf 'a\n' | bc

### bc # calculator: a[1]=3;a[1]
printf 'a[1]=3;a[1]\n' | bc

### bc # calculator: 1 +
printf '1 +\n' | bc

### bc # calculator: .5
printf '.5\n' | bc

### bc # calculator: 0.5+0.5
printf '0.5+0.5\n' | bc

### bc # calculator: -.5
printf '-.5\n' | bc

### bc # calculator: 1.10+1
printf '1.10+1\n' | bc

### bc # calculator: 100000000000000000000*3
printf '100000000000000000000*3\n' | bc

### bc # calculator: 2^200
printf '2^200\n' | bc

### bc # calculator: x=3;x++;x;++x
printf 'x=3;x++;x;++x\n' | bc

### bc # calculator: 5;quit;6
printf '5;quit;6\n' | bc

### bc # calculator: 1;2
printf '1;2\n' | bc

### bc # calculator: !1
printf '!1\n' | bc

### bc # calculator: !0
printf '!0\n' | bc

### bc # calculator: 1&&0
printf '1&&0\n' | bc

### bc # calculator: 10 / 4
printf '10 / 4\n' | bc

### bc # calculator: scale=2;10/4
printf 'scale=2;10/4\n' | bc

### bc # calculator: scale=10;1/7
printf 'scale=10;1/7\n' | bc

### bc # calculator: 3.14159 * 2 ^ 2
printf '3.14159 * 2 ^ 2\n' | bc

### bc # calculator: 5\n.+1
printf '5\n.+1\n' | bc

### bc # calculator: # c\n1
printf '# c\n1\n' | bc

### bc # calculator: /* c */ 2
printf '/* c */ 2\n' | bc

### bc # calculator: 1==1
printf '1==1\n' | bc

### bc # calculator: scale=2;1.999/1
printf 'scale=2;1.999/1\n' | bc

### bc # calculator: scale=0;7.9/1
printf 'scale=0;7.9/1\n' | bc

### bc # calculator: (1.5)
printf '(1.5)\n' | bc

### bc # calculator: 1e3
printf '1e3\n' | bc

### bc # calculator: obase=16;10.5
printf 'obase=16;10.5\n' | bc

### bc # calculator: scale=2;100*1.19
printf 'scale=2;100*1.19\n' | bc

### bc # calculator: define f(n){if(n<2)return 1;return n*f(n-1)}\nf(20)
printf 'define f(n){if(n<2)return 1;return n*f(n-1)}\nf(20)\n' | bc

### bc # calculator: foo(1)
printf 'foo(1)\n' | bc

### bc # calculator: halt
printf 'halt\n' | bc

### bc -l # calculator: s(1)
printf 's(1)\n' | bc -l

### bc -l # calculator: c(1)
printf 'c(1)\n' | bc -l

### bc -l # calculator: a(1)*4
printf 'a(1)*4\n' | bc -l

### bc -l # calculator: l(2)
printf 'l(2)\n' | bc -l

### bc -l # calculator: e(1)
printf 'e(1)\n' | bc -l

### bc -l # calculator: scale=50;4*a(1)
printf 'scale=50;4*a(1)\n' | bc -l

### bc -l # calculator: 1/3
printf '1/3\n' | bc -l

### bc -l # calculator: e(l(2)*3)
printf 'e(l(2)*3)\n' | bc -l

### bc -l # calculator: l(0)
printf 'l(0)\n' | bc -l

### bc -l # calculator: e(-1)
printf 'e(-1)\n' | bc -l

### bc -l # calculator: s(10)
printf 's(10)\n' | bc -l

### dc # calculator: 2 2 + p
printf '2 2 + p\n' | dc

### dc # calculator: 10 3 / p
printf '10 3 / p\n' | dc

### dc # calculator: 2 k 10 3 / p
printf '2 k 10 3 / p\n' | dc

### dc # calculator: 5 3 - p
printf '5 3 - p\n' | dc

### dc # calculator: 2 8 ^ p
printf '2 8 ^ p\n' | dc

### dc # calculator: 7 3 % p
printf '7 3 %% p\n' | dc

### dc # calculator: 16 v p
printf '16 v p\n' | dc

### dc # calculator: 1 2 3 f
printf '1 2 3 f\n' | dc

### dc # calculator: 16 o 255 p
printf '16 o 255 p\n' | dc

### dc # calculator: 1 2 r f
printf '1 2 r f\n' | dc

### dc # calculator: 5 d * p
printf '5 d * p\n' | dc

### dc # calculator: [hi] P
printf '[hi] P\n' | dc

### dc # calculator: [hi] p
printf '[hi] p\n' | dc

### dc # calculator: 3 sa la la + p
printf '3 sa la la + p\n' | dc

### dc # calculator: 1 2 + p 3 * p
printf '1 2 + p 3 * p\n' | dc

### dc # calculator: 7 3 ~ f
printf '7 3 ~ f\n' | dc

### dc # calculator: 2 10 7 | p
printf '2 10 7 | p\n' | dc

### dc # calculator: p
printf 'p\n' | dc

### dc # calculator: 1 0 / p
printf '1 0 / p\n' | dc

### dc # calculator: _5 p
printf '_5 p\n' | dc

### dc # calculator: 1 z p
printf '1 z p\n' | dc

### dc # calculator: 5 n
printf '5 n\n' | dc

### dc # calculator: 1 2 c f
printf '1 2 c f\n' | dc

### dc # calculator: [1p]x
printf '[1p]x\n' | dc

### dc # calculator: q
printf 'q\n' | dc

### dc # calculator: 1 1 =a
printf '1 1 =a\n' | dc

### dc # calculator: [ [yes]p ]sa 1 1 =a
printf '[ [yes]p ]sa 1 1 =a\n' | dc

### dc # calculator: 2 16i FF p
printf '2 16i FF p\n' | dc

### bc # calculator: scale=20;1/3+1/3
printf 'scale=20;1/3+1/3\n' | bc

### bc # calculator: x=1;x-=3;x
printf 'x=1;x-=3;x\n' | bc

### bc # calculator: 1.25*100/3
printf '1.25*100/3\n' | bc

### bc # calculator: scale=2;(3.333+1)*2
printf 'scale=2;(3.333+1)*2\n' | bc

### bc # calculator: obase=16;4095+1
printf 'obase=16;4095+1\n' | bc

### bc # calculator: 2^64-1
printf '2^64-1\n' | bc

### bc # calculator: scale=30;sqrt(2)
printf 'scale=30;sqrt(2)\n' | bc

### bc # calculator: -3^2
printf '-3^2\n' | bc

### bc # calculator: 1-1
printf '1-1\n' | bc

### bc # calculator: 0.00
printf '0.00\n' | bc

### bc # calculator: .10*10
printf '.10*10\n' | bc

### bc # calculator: 5%2.5
printf '5%%2.5\n' | bc

### bc # calculator: scale=3;5.5%2
printf 'scale=3;5.5%%2\n' | bc

### bc # calculator: i=10;while(i>0){i-=3;if(i<5)break;i}
printf 'i=10;while(i>0){i-=3;if(i<5)break;i}\n' | bc

### bc # calculator: define f(x){auto y;y=x+1;return y}\nf(2)+y
printf 'define f(x){auto y;y=x+1;return y}\nf(2)+y\n' | bc

### bc # calculator: 12345678901234567890123456789012345678901234567890123456789012345678901234567890
printf '12345678901234567890123456789012345678901234567890123456789012345678901234567890\n' | bc

### bc # calculator: 0.5
printf '0.5\n' | bc

### bc # calculator: print 1.0/3
printf 'print 1.0/3\n' | bc

### bc # calculator: a=b=3;a+b
printf 'a=b=3;a+b\n' | bc

### bc # calculator: 1;\n2\n\n3
printf '1;\n2\n\n3\n' | bc

### bc # calculator: 3 > 2 && 2 > 1
printf '3 > 2 && 2 > 1\n' | bc
