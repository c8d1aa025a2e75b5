### cat numbers lines and shows control characters
printf 'a\tb\n\n\001\177\n' > f; cat -n f; cat -b f; cat -A f; cat f - < f; printf '\200\377\n' | cat -v
### cat reports missing files and folders, and goes on
mkdir d; echo x > f; cat missing d f; echo $?; cat -Z 2>/dev/null; echo $?
### ls lists names, one on a line
mkdir d; echo > b; echo > a; echo > .hidden; ls; ls -a; ls -A; ls -d d; ls -1r
### ls marks types
mkdir d; echo > f; ln -s f l; echo > x; chmod +x x; ls -F; ls -p; ls -F d l
### ls prints details
umask 022; mkdir d; printf 12345 > f; ln -s f l; chmod 4755 f; touch -d '2020-01-02 03:04:05' f d; touch -d '2020-01-02 03:04:05' -h l; ls -l f d; ls -ln f; ls -lh f; ls -l --full-time f; ls -lR d
### ls sorts by time, size and version
touch -d '2020-01-01' a10; touch -d '2021-01-01' a9; printf 123 > z.b; touch -d 2019-01-01 z.b; ls -t; ls -tr; ls -S; ls -v; ls -X
### ls lists several folders with their names
mkdir -p a/b c; echo > a/x; echo > f; ls a c f; echo ---; ls -R a; ls a/; ls -R
### ls reports missing files
ls missing; echo $?; echo > f; ls missing f; echo $?
### ls shows blocks and columns
printf 12345 > f; mkdir d; ls -s; ls -s f; for i in 1 2 3 4 5 6 7 8 9 10 11 12; do echo > file$i; done; ls -C; ls -x; ls -C -w 40
### ls shows permissions of all kinds
echo > f; for m in 000 777 1777 2755 4644 6711 1644 421; do chmod $m f; ls -l f | cut -c1-10; done; mkdir d; chmod 1777 d; ls -ld d | cut -c1-10
### cp copies files and folders
mkdir -p a/b; echo 1 > a/f; echo 2 > a/b/g; cp a/f x; cat x; cp -r a c; cat c/b/g; cp a d; echo $?; cp -r a c; ls -R c; cp x c/; ls c; cp a/f a/b/g c; ls c
### cp says what is wrong
cp 2>/dev/null; echo $?; cp a 2>/dev/null; echo $?; cp missing x; echo $?; echo > f; cp f missing/x; echo $?; cp f f; echo $?; cp f f f; echo $?; mkdir d; cp -r d d/e; echo $?; ls d; cp f d/missing/
### cp keeps or follows links
echo 1 > f; ln -s f l; cp l a; cp -P l b; cp -d l c; mkdir d; cp l d/l; cp -r d e; ls -l a b c | cut -c1-1; mkdir g; ln -s ../f g/l; cp -r g h; cp -rL g i; readlink h/l; cat i/l; cp -a l m; readlink m
### cp keeps modes and times with -p
echo 1 > f; chmod 640 f; touch -d '2020-01-02 03:04:05' f; cp -p f g; stat -c '%a %Y' g; cp f h; stat -c '%a' h; umask 077; cp f i; stat -c %a i; cp -n f g; echo 2 > f; cp -n f g; cat g; cp -u f g; cat g
### cp makes links with -l and -s
echo 1 > f; cp -l f g; stat -c %h g; cp -s f h; readlink h; cp -s f h; echo $?
### mv renames and moves
echo 1 > f; mkdir d; mv f g; cat g; mv g d; ls d; mv d/g d/h; mv d e; ls e; mv e/h .; ls; mv missing x; echo $?; mv h h; echo $?; echo 2 > k; mv -n k h; cat h; ls; mkdir m; mv m m/n; echo $?
### mv refuses a file as target of several
echo > a; echo > b; echo > c; mv a b c; echo $?; mkdir d; mv a b d; ls d; mv d c; echo $?; mv c d/c; mkdir -p x/c; echo > x/c/f; mv d/c x; echo $?
### rm removes files, and folders with -r
echo > f; mkdir -p d/e; rm f; ls; rm d; echo $?; rm -r d; ls; rm missing; echo $?; rm -f missing; echo $?; rm 2>/dev/null; echo $?; rm -f; echo $?
### rm refuses . and ..
mkdir d; cd d; rm -r .; echo $?; rm -rf ..; echo $?; rm -r ./; echo $?
### rm asks with -i
echo > f; echo > g; echo y | rm -i f; ls; echo n | rm -i g; ls; rm -i g < /dev/null; ls; mkdir d; echo > d/f; yes | rm -ri d; ls; echo
### mkdir makes folders
mkdir a; mkdir a; echo $?; mkdir a/b/c; echo $?; mkdir -p a/b/c; ls -R a; mkdir -p a/b; echo $?; echo > f; mkdir -p f; echo $?; mkdir -p f/g; echo $?; mkdir -m 700 p; stat -c %a p; umask 077; mkdir q; mkdir -p r/s; stat -c %a q r r/s; mkdir -m 999 z; echo $?; mkdir t/; ls -d t
### rmdir removes empty folders
mkdir -p a/b/c; rmdir a; echo $?; rmdir -p a/b/c; ls; rmdir missing; echo $?; echo > f; rmdir f; echo $?; rmdir 2>/dev/null; echo $?; mkdir -p x/y; rmdir --ignore-fail-on-non-empty x; echo $?
### ln makes links
echo 1 > f; ln f g; stat -c %h f; ln -s f s; readlink s; ln f g; echo $?; ln -s f s; echo $?; ln -sf g s; readlink s; mkdir d; ln f d; ls d; ln -s f d/; readlink d/f; ln missing x; echo $?; ln -s missing x; echo $?; cat x; ln d e; echo $?
### ln replaces a link to a folder with -n
mkdir a b; ln -s a l; ln -sf b l; ls a; ln -sfn b l; readlink l
### readlink and realpath
mkdir -p a/b; echo > a/f; ln -s a l; ln -s f a/g; readlink l; readlink a; echo $?; readlink -f l/g; readlink -f l/missing; readlink -f missing/x; echo $?; realpath l/b/.. a/f; realpath missing; echo $?; readlink -n l; echo; readlink 2>/dev/null; echo $?; ln -s loop loop; readlink -f loop; echo $?; cat loop
### basename and dirname
for p in /a/b/c a / a/ /a a/b// . .. 'a b/c d' ''; do basename "$p"; dirname "$p"; done; basename a.txt .txt; basename .txt .txt; basename a/b.c.d .d; basename -a a/b c/d; basename -s .x a.x b.x; { basename; echo $?; dirname a b; echo $?; } 2>/dev/null
### touch creates files and sets times
touch a; ls; touch -c b; ls; touch -d '2020-05-06 07:08:09' a; stat -c '%X %Y' a; touch -d @1000 a; stat -c %Y a; touch -t 202103040506.07 a; stat -c %Y a; touch -r a b; stat -c %Y b; touch -m -d @5 a; touch -a -d @7 a; stat -c '%X %Y' a; touch x/y; echo $?; touch -d nonsense a; echo $?; touch 2>/dev/null; echo $?
### chmod changes permissions
echo > f; t() { chmod "$1" f; echo "$1 $? $(stat -c %a f)"; }; t 644; t u+x; t g+w,o-r; t a=r; t +x; t -x; t =rw; t u=rwx,go=; t g=u; t o+t; t u+s; t g+s; t 7777; t 0; t +X; t a+x; t +X; t ug+rw; t 888; t z; t u+; t o=u-x
### chmod works on trees
mkdir -p a/b; echo > a/f; echo > a/b/g; chmod -R 700 a; stat -c '%a %n' a a/b a/f a/b/g; chmod -R go+rX,u-x a/f a/b; stat -c '%a %n' a/f a/b a/b/g; chmod 644 missing; echo $?; chmod 644 2>/dev/null; echo $?
### chown changes owners
echo > f; chown 5 f; stat -c '%u %g' f; chown 6:7 f; stat -c '%u %g' f; chown :8 f; stat -c '%u %g' f; chown root f; stat -c '%u %g' f; chown 3: f; echo $?; chown nobodyhere f; echo $?; chgrp 9 f; stat -c '%u %g' f; chgrp nogrouphere f; echo $?; chown 1 missing; echo $?; mkdir -p a/b; chown -R 4:4 a; stat -c '%u:%g %n' a a/b
### stat prints chosen facts
printf 12345 > f; chmod 640 f; touch -d '2020-01-02 03:04:05' f; ln -s f l; mkdir d; stat -c '%a %A %b %B %F %g %G %h %n %N %s %u %U %f %o' f l d; stat -c %Y f; stat -c '%y' f; stat -c '%%|%5s|%-5s|' f; : > e; stat -c %F e; stat missing; echo $?; stat 2>/dev/null; echo $?; stat -L -c '%F %s' l
### du adds up sizes
mkdir -p a/b; printf 1 > a/f; head -c 5000 /dev/zero > a/b/g; du a; du -s a; du -a a; du -h a; du -c a a/b; du -sk a/b; du -d 0 a; du missing; echo $?; du a/f; du -b a/f
### mktemp makes new files
f=$(mktemp -p .); ls | wc -l; stat -c '%a %s' "$f"; d=$(mktemp -d ./dXXXXXX); stat -c '%a %F' "$d"; mktemp nope; echo $?; mktemp -p /missing-folder 2>&1 | cut -c1-22
### dd copies blocks
printf 1234567890 > f; dd if=f bs=3 count=2 2>/dev/null; echo; dd if=f bs=1 skip=3 count=4 2>/dev/null; echo; dd if=f of=g bs=4 2>&1 | head -n 2; cat g; echo; printf ab | dd of=g bs=1 seek=2 conv=notrunc 2>/dev/null; cat g; echo; printf xyz | dd conv=sync bs=5 2>/dev/null | wc -c; dd if=missing; echo $?; dd nonsense 2>/dev/null; echo $?; dd if=/dev/zero bs=1k count=4 status=none | wc -c; dd if=f bs=0
### which finds programs
which ls cat nothing; echo $?; which /bin/nothing; echo $?; which 2>/dev/null; echo $?
### tty without a terminal
tty; echo $?; tty -s; echo $?; clear | cat -v; echo
### /dev has the usual devices
echo x > /dev/null; head -c 3 /dev/zero | wc -c; cat /dev/null; echo piped | cat /dev/stdin; head -c 10 /dev/urandom | wc -c
