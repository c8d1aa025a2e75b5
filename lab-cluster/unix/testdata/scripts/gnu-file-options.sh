### chmod reads symbolic modes
touch f; mkdir d; m() { chmod "$1" f; chmod "$2" f; stat -c '%a %A' f; }
m 0 u=rwx,g=rx,o=r
m 777 go-wx
m 0 +rwx
m 777 =r
m 640 o=u
m 640 u=g,g=o
m 600 a+X
m 700 a+X
m 0 u+s,g+s,+t
m 111 ug+s,a+t
m 7777 u=r
m 1777 a=r
m 644 u+x-w
chmod 777 f; chmod -x f; stat -c %a f
chmod 600 d; chmod a+X d; stat -c %a d
chmod u f; echo $?
chmod 8 f; echo $?
chmod 644; echo $?
chmod -v 600 f
chmod -v 600 f
chmod -c 600 f
chmod -c 644 f
chmod -f 644 none; echo $?
chmod 644 none f; echo $?
touch d/a; ln -s ../f d/l; chmod 755 d; chmod 700 d; stat -c %a d/a; chmod -R 711 d; stat -c %a d d/a f
### chown and chgrp change owners
mkdir d; touch f d/a; ln -s f l; s() { stat -c '%n %u %g' "$@"; }
chown 5 f; s f
chown :6 f; s f
chown 7:8 f; s f
chown daemon: f; s f
chown root f; s f
chgrp 9 f; s f
chown -h 3:3 l; s l f
chown 4:4 l; s l f
chown 2 d; s d d/a; chown -R 5 d; s d d/a
chown no-user f; echo $?
chown root:no-group f; echo $?
chgrp no-group f; echo $?
chown 1 none f; echo $?
chown -f 1 none; echo $?
chown 1; echo $?
### cp keeps or follows links
mkdir d; echo a > f; ln -s f l; ln -s ../f d/l; ln -s d dl; t() { stat -c '%n %F' "$@"; }
cp l a; t a
cp -P l b; t b
{ cp -d l b; t b; } 2>/dev/null
cp -r d c; t c/l
cp -rL d e; t e/l
cp -rH dl g; t g g/l
cp -a dl h; t h
cp -l f hard; stat -c %h f
cp -lf f a; stat -c %h f
cp -s f soft; readlink soft
{ cp -s f soft; } 2>/dev/null; echo $?
cp -P l none/l; echo $?
### cp keeps modes and times only on request
echo a > f; chmod 777 f; chown 5:6 f; touch -d '2020-01-02 03:04:05' f; mkdir -m 777 d; touch -d '2020-01-01 00:00:00' d
cp f a; stat -c '%a %u %g' a
cp -p f b; stat -c '%a %u %g %Y' b
touch c; chmod 600 c; cp f c; stat -c %a c
cp -r d e; stat -c %a e
cp -a d g; stat -c '%a %Y' g
mkdir -m 700 h; cp -rT d h; stat -c %a h
### cp decides whether to overwrite
echo old > old; echo new > new; touch -d '2020-01-01 00:00:00' old; mkdir d
cp -n old new; cat new
cp -u old new; cat new
echo same > same; touch -r old same; cp -u same old; cat old
echo n | cp -i old new; cat new
echo y | cp -i same new; cat new
cp -u new old; cat old
cp -t d old new; ls d
cp -v old v
cp -rv d e | sort
cp old old; echo $?
cp old old/a; echo $?
cp old none/a; echo $?
{ cp -r d old; } 2>/dev/null; echo $?
cp -r d none/a; echo $?
cp old new none; echo $?
cp old new same; echo $?
{ cp -r d d/in; } 2>/dev/null; echo $?
cp none old d; echo $?
### mv decides whether to overwrite
echo a > a; echo b > b; mkdir d e e/d; touch e/d/x
mv -n a b; cat b
echo n | mv -i a b; cat b
echo y | mv -i a b; cat b
echo c > c; mv -n -f c b; cat b
mv -v b c
mv -t d c; ls d
mv none d; echo $?
mv d e; echo $?
{ mv d/c d/c/x; } 2>/dev/null; echo $?
mv -T d f; ls f
mv f; echo $?
### rm asks before each step with -i
mkdir -p d/e; touch f d/e/a; ln -s d l
{ echo n | rm -i f; ls f; } 2>/dev/null
{ echo y | rm -f -i f; ls; } 2>/dev/null
touch f; rm -i -f f </dev/null; ls
echo n | rm -ri d; ls d
{ printf 'y\ny\ny\nn\nn\n' | rm -ri d; find d; } 2>/dev/null
rm d; echo $?
rm .; echo $?
rm -r d/..; echo $?
rm l; ls
touch d/e/a; rm -rv d
rm -f; rm -f none
touch f; rm none f; echo $?
rm; echo $?
### mkdir and rmdir handle parents
touch f
mkdir -pv a/b/c/; ls a/b
mkdir -p a/b
mkdir a; echo $?
mkdir -p f; echo $?
{ mkdir -p f/a/b; } 2>/dev/null; echo $?
mkdir none/a other; echo $?
mkdir -m 777 m; mkdir -m go-rx n; stat -c %a m n
mkdir -m x o; echo $?
mkdir; echo $?
rmdir a; echo $?
rmdir --ignore-fail-on-non-empty a
rmdir --ignore-fail-on-non-empty none; echo $?
rmdir a/b/c; ls a
mkdir a/b/c; rmdir -pv a/b/c; ls
{ mkdir -p a/b; touch a/x; rmdir -p a/b; } 2>/dev/null; echo $?
rmdir; echo $?
### ln, link and unlink manage names
mkdir d e; echo a > f; echo b > g; ln -s d dl
ln -s ../f ../g d; ls d
(cd e; ln -s ../f; ls)
ln -sv f l
ln -s g l; echo $?
ln -sf g l; readlink l
ln -sb f l; readlink l; readlink l~
ln -s -S .old g l; readlink l.old
ln -sfn e dl; readlink dl
ln -s x dl; ls e
{ ln -sT f d; } 2>/dev/null; echo $?
ln -sT f t; readlink t
ln none h; echo $?
ln f g; echo $?
{ ln f g none; } 2>/dev/null; echo $?
ln; echo $?
link f h; stat -c %h f
link f h; echo $?
link f; echo $?
{ link f i j; } 2>/dev/null; echo $?
unlink h; stat -c %h f
unlink h; echo $?
{ unlink f g; } 2>/dev/null; echo $?
unlink; echo $?
### readlink and realpath resolve links
mkdir -p a/b c; ln -s a/b l; ln -s ../new a/dangling; ln -s "$PWD/gone" far; ln -s loop loop
readlink -n l
readlink -f l/new
readlink -f a/dangling
readlink -f far
readlink -f none/x; echo $?
readlink -f loop; echo $?
readlink -f ''; echo $?
readlink a; echo $?
readlink -v none; echo $?
readlink; echo $?
realpath l a/b/..
realpath none/x l; echo $?
realpath new
realpath -e new; echo $?
realpath -qe new; echo $?
realpath --relative-to=c l . c
realpath --relative-to=a l
realpath; echo $?
(cd l; env pwd -P)
### basename and dirname split paths
basename a.c .c; basename .c .c; basename a.c ''; basename /; basename a//
basename -a a/b c/d; basename -s .c a.c b.h
{ basename a b c; } 2>/dev/null; echo $?
basename; echo $?
dirname /a; dirname a; dirname a//b//; dirname /
dirname; echo $?
### install copies files with a mode and an owner
echo a > f; mkdir d
install f a; stat -c %a a
install -m 640 -o daemon -g 5 f b; stat -c '%a %u %g' b
install -o 7 f c; stat -c '%u %g' c
install -v f d
install -D -m 600 f x/y/z; stat -c %a x/y x/y/z
install -D -t p/q f; ls p/q
install -d -m 700 m/n o; stat -c %a m m/n o
install -d f; echo $?
install -d f e; ls -d e
ln a hard; echo b > g; install g a; cat hard
install d e2; echo $?
install none f d; echo $?
install f none/a; echo $?
install -m x f h; echo $?
install -o no-user f h; echo $?
install -g no-group f h; echo $?
install; echo $?
### touch sets the chosen times
t() { stat -c '%X %Y' "$@"; }
touch -d '2020-01-02 03:04:05' f; t f
touch -a -d @100 f; t f
touch -m -d @200 f; t f
touch -r f g; t g
touch -am -d @300 f; t f
touch -t 202001020304.05 f; t f
touch -t 6801020304 f; t f
touch -t 6901020304 f; t f
ln -s f l; touch -h -d @400 l; stat -c %Y l f
touch -c none; ls
touch none/a f; echo $?
touch f/a; echo $?
{ touch -r none f; } 2>/dev/null; echo $?
touch -d never f; echo $?
touch; echo $?
### truncate and fallocate set sizes
s() { stat -c %s "$@"; }
echo abcdef > f; truncate -s 3 f; cat f
truncate -s 1K g; s g
truncate -s +2 f; od -c f
truncate -s -4 f; s f
truncate -s -4 f; s f
truncate -c -s 1 none; ls
truncate -c -s 2 g; s g
truncate -s x f; echo $?
truncate -s 1 none/a f; echo $?
truncate f; echo $?
{ truncate -s 1; } 2>/dev/null; echo $?
fallocate -l 1500 h; s h
fallocate -l 2K h; s h
fallocate -l 1 h; s h
fallocate -l 3KB h; s h
fallocate -l 1025KiB h; s h
{ fallocate -l x h; } 2>/dev/null; echo $?
{ fallocate -l 1 none/a; } 2>/dev/null; echo $?
{ fallocate h; } 2>/dev/null; echo $?
{ fallocate -l 1; } 2>/dev/null; echo $?
### mkfifo and mktemp create special files
mkfifo p; mkfifo -m 600 q; stat -c '%a %F' p q
mkfifo p r; echo $?
{ mkfifo -m x s; } 2>/dev/null; echo $?
mkfifo; echo $?
hide() { sed 's/[A-Za-z0-9]\{6\}$/RANDOM/'; }
stat -c '%a %F' $(mktemp aXXXXXX) $(mktemp -d bXXXXXX)
mktemp -u cXXXXXX | hide; ls | grep -c ^c; echo $?
mkdir t; mktemp -p t dXXXXXX | hide
TMPDIR=t mktemp -t eXXXXXX | hide
TMPDIR=t mktemp | wc -c
mktemp aXX; echo $?
mktemp none/aXXXXXX; echo $?
mktemp -d none/aXXXXXX; echo $?
mktemp -q none/aXXXXXX; echo $?
### stat prints each field
printf abc > f; touch e; ln -s f l; touch -d '2020-01-02 03:04:05' f; chown 1:5 f
stat -c '%a %A %b %B %f %F %g %G %h %n %N %o %s %u %U %%' f
stat -c '%x|%y|%X|%Y' f
stat -c '%F %N %s' e l
stat -L -c '%F %N' l
stat -c '[%5s] [%-5s] [%05a] [%.3F] [%q]' f
stat --printf '%s\t%n\n' f
stat -t f | cut -d' ' -f1-6
stat f | sed -n '1,2p;4,6p'
stat -c %n none f; echo $?
stat; echo $?
### dd copies the chosen blocks
printf 0123456789 > f; d() { dd "$@" 2>&1 | grep -v copied; }
d if=f of=g bs=4; cat g
d if=f of=g bs=2 skip=1 count=3; cat g
d if=f of=g bs=3 skip=2 count=2 iflag=skip_bytes,count_bytes; cat g
od -c g
cp f g; printf ab | d of=g bs=2 seek=2 conv=notrunc; cat g
cp f g; printf ab | d of=g bs=2 seek=1 conv=notrunc oflag=seek_bytes; cat g
cp f g; printf ab | d of=g conv=notrunc oflag=append; cat g
cat f | dd bs=3 skip=2 status=none
cat f | dd bs=3 skip=9 status=none
(printf ab; sleep 0.1; printf cdef) | dd bs=4 count=1 iflag=fullblock status=noxfer
(printf ab; sleep 0.1; printf cdef) | dd bs=4 count=1 status=noxfer
printf ab | dd bs=4 count=2 iflag=fullblock status=noxfer
dd if=f count=0 status=noxfer
for size in 999 1000 20000; do yes | head -c $size > h; dd if=h of=g bs=1M 2>&1 | sed -n 's/ copied.*//p'; done
yes | head -c 3000 > h; for size in 1w 1b 1kB 1k; do dd if=h bs=$size count=1 status=none | wc -c; done
{ dd if=none; } 2>/dev/null; echo $?
{ dd if=f of=none/a; } 2>/dev/null; echo $?
{ dd bs=x; } 2>/dev/null; echo $?
{ dd bs=1Q; } 2>/dev/null; echo $?
{ dd bs=0; } 2>/dev/null; echo $?
{ dd none=1; } 2>/dev/null; echo $?
### split names its parts
seq 10 > f; show() { for part in "$1"*; do echo $part $(cat $part); done; }
split -l 4 f a; show a
split -b 8 -a 1 f b; show b
split -d -l 5 f c; show c
split -n 2 f d; show d
split -n l/3 f e; show e
{ split -n 0 f; } 2>/dev/null; echo $?
printf 'a\nb' | split -l 1; show x
{ seq 27 | split -l 1 -a 1 - g; } 2>/dev/null; echo $?
seq 27 | split -l 1 - h; ls h* | tail -n 2
split none; echo $?
{ split f none/a; } 2>/dev/null; echo $?
### du adds up sizes
mkdir -p d/e; yes | head -c 5000 > d/a; echo b > d/e/b; ln d/a hard; ln -s d l
du d
du -a d | sort
du -s d
du -a -d 1 d | sort
du -c d/a d/e
du -s d hard
du -sl d hard
du d/e/b d/e/b
du l; du -sH l; du -sL l
du -b d/a; du -h d/a; du -m d/a
du none d/e; echo $?
### ls sorts and arranges names
mkdir dir; printf 1 > b.txt; printf 123 > a10.c; printf 123 > a9.c; touch .hidden plain a9 a09; chmod +x plain; ln -s dir link; mkfifo pipe
touch -d @300 b.txt; touch -d @200 a10.c a9.c; touch -a -d @900 a9.c
ls -X; ls -v a1* a9*; ls -r a*
ls -S a9 a9.c b.txt a10.c
ls -t a9.c b.txt a10.c
ls -tu a9.c b.txt a10.c
ls -t -S b.txt a10.c; ls -S -t b.txt a10.c
ls -F; ls -p; ls -A | head -2; ls -a | head -3
ls --group-directories-first -d a9 dir plain
ls -C -w 30
ls -x -w 30
ls -C -w 3 a9 b.txt
ls -C -1 a9 b.txt
ls -C -w 18 a9.c b.txt a10.c; ls -C -w 19 a9.c b.txt a10.c
ls -m; ls -Q a9; ls -U b.txt a9
ls --sort=size b.txt a9.c; ls --sort=extension b.txt a9.c
touch dir/in; ls link; ls -d link; ls -F link; ls -FH link; ls -FL | grep link
ls dir a9; ls dir link; ls -R dir; ls -aR dir
ls -s b.txt a9; ls -sh b.txt; ls -s dir
ls -i b.txt | sed 's/^ *[0-9]* /INODE /'
ln -s none broken
ls broken
### ls prints details
printf 1 > small; yes | head -c 12345 > large; ln -s small link; chown 1:5 small; touch -h -d '2020-01-02 03:04:05' small large link
ls -l small link
ls -l
ls -ln small
ls -lh small link
ls -lh large
ls -l --full-time small
ls -lL link
ls -lF link
touch -a -d '2019-01-01 00:00:00' small; ls -lu small
ls -g small; ls -o small; ls -lG small; ls -ls small large
ls -l --time-style=long-iso small; ls -l --time-style=iso small; ls -l --time-style=+%Y small
for size in 1023 1024 1025 10239 10240 1047552 1047553 1048576; do truncate -s $size f; ls -hgo f | cut -d' ' -f3; done
### ls colours names by type, mode and ending
export TERM=xterm; mkdir dir; mkdir -m 1777 both; mkdir -m 777 open; mkdir -m 1755 sticky; touch plain run user group; chmod +x run; chmod 4644 user; chmod 2644 group; ln -s plain link
ls --color=always
touch a.tar b.png
ls --color=never -d dir; ls --color=auto -d dir; ls --color -d dir
TERM=dumb ls --color -d dir
### find tests names, types and sizes
mkdir -p d/e empty; touch d/A.txt d/e/b.txt; yes | head -c 1025 > big; ln big hard; ln -s d l; mkfifo p; f() { find "$@" | sort | xargs; }
f -name '*.txt'; f -iname 'a.*'; f -path './d/*'; f -ipath './D/a*'
f -regex '.*/[a-z]\.txt'; f -regex 'd/e'; f -regex './d'
f -type d; f -type l; f -type p; f -empty
f -type l,p
f -type f -size 3; f -type f -size +2; f -type f -size +3; f -type f -size -3; f -type f -size 1025c
f -type f -size 2k
f -type f -links 2; f -type f -links -2; f -samefile big; f -inum $(stat -c %i big)
f l; f -H l; f -L . -name b.txt; f . -follow -name b.txt; f -H . -name b.txt
f -mindepth 2; f -maxdepth 1 -type d; f d -mindepth 1 -maxdepth 1; f d -xdev
find d/e -depth; find d/e
### find tests modes, owners and times
touch a b c; chmod 640 a; chmod 755 b; chmod 0 c; chown 1:5 a; f() { find . -type f "$@" | sort | xargs; }
f -perm 640; f -perm -u+x; f -perm -644; f -perm /011; f -perm -0; f -executable
f -user daemon; f -user 0; f -group 5; f -group root
now=$(date +%s); touch -d @$((now - 150)) a; touch -d @$((now - 200000)) b
f -mmin +1; f -mmin -1; f -mtime 2; f -mtime +1; f -mtime +2; f -mtime -2; f -mtime 0
f -newer a; f -newer b
### find joins tests and actions
mkdir -p d/e; touch a b d/c d/e/x; f() { find "$@" | sort | xargs; }
f -name a -o -name b; f -name a -or -name b -print; f -type f -a -name a; f -type f -and ! -name '[a-c]'; f -not -type f
f \( -name a -o -name d \) -type f
f -name e -prune -o -type f -print
f -true -name a; f -false
find a b -print -quit
find d -type f -print -quit | wc -l
find a b -print0 | od -c
find a b -exec echo '<{}>' \;
find a b -exec echo all {} +
find a b -exec test {} = b \; -print
find a -exec echo + \;
find a -exec false {} +; echo $?
find a -name z -exec echo never {} +
find a -exec no-program \;
{ find d -name d -delete; } 2>/dev/null; echo $?
find d -delete; ls
find -delete; ls
### find rejects a wrong expression
touch a
find none a; echo $?
{ find ''; } 2>/dev/null; echo $?
find -nope; echo $?
find -name; echo $?
find -type x; echo $?
{ find -size x; } 2>/dev/null; echo $?
find -mtime x; echo $?
find -perm x; echo $?
{ find -user no-user; } 2>/dev/null; echo $?
{ find -group no-group; } 2>/dev/null; echo $?
{ find -newer none; } 2>/dev/null; echo $?
{ find \( -name a; } 2>/dev/null; echo $?
{ find -name a \); } 2>/dev/null; echo $?
{ find -exec \;; } 2>/dev/null; echo $?
find -exec echo; echo $?
{ find -maxdepth x; } 2>/dev/null; echo $?
### find -printf prints facts
mkdir d; printf abc > d/f; ln -s f d/l; chown 1:5 d/f; touch -d '2020-01-02 03:04:05' d/f; touch -a -d @0 d/f
find d -name f -printf '%p %P %f %h %d %s %b %k %m %M %n %u %U %g %G %y [%l] %%\n'
find d -name l -printf '%y %l\n'; find d -maxdepth 0 -printf '%y [%P]\n'
find d/f -printf '%t|%a|%T@|%A@|%T+|%TY|%TS|%TT\n'
find d/f -printf '[%5s] [%-5s] [%05m]\n'
### tar chooses and places entries
mkdir -p d/e out; echo a > d/a; echo b > d/e/b.log; ln -s a d/l; ln d/a hard; chmod 640 d/a; chown 1:5 d/a; chown 4321:4321 d/e/b.log; touch -h -d @86400 d/a d/l d/e/b.log d/e d
tar cf t d/a d/l d/e hard; tar tf t
tar cvf u d/e
tar cv d/e 2>&1 >u
tar cf u --exclude '*.log' d/e; tar tf u
tar cf u --no-recursion d; tar tf u
tar chf u d/l; tar xOf u
tar cf u -C d a; tar tf u
tar cf u d/e/; tar tf u
{ tar cf u "$PWD/d/a" "$PWD/d/l"; tar tf u | wc -l; } 2>/dev/null
{ (cd out; tar cf ../u ../hard); tar tf u; } 2>/dev/null
tar tf t d/e; tar tf t d/e/ hard; tar tf t --exclude 'd/[al]'
tar xOf t d/e/b.log; ls out
tar xvf t -C out; stat -c '%n %a %u %g %Y %h' out/d/a out/d/e/b.log; stat -c %Y out/d/e out/d/l; readlink out/d/l
echo changed > out/d/a; tar xf t -C out; cat out/d/a
{ tar xkf t -C out d/a; } 2>/dev/null; echo $?
rm -r out/*; tar xf t -C out --strip-components 2 d/e; ls out
tar xmof t -C out d/a; stat -c '%u' out/d/a; find out -name a -newer d/a
tar czf z d/a; tar tzf z; gzip -t z
tar caf a.tar.gz d/a; gzip -t a.tar.gz; tar tf a.tar.gz
tar caf a.tar d/a; gzip -t a.tar 2>/dev/null; echo $?
tar c d/a | tar t
### tar keeps long names
long=$(printf '%060d' 1); mkdir $long out; echo a > $long/$long; ln -s $long/$long l; name=$(printf '%0100d' 2); touch $name
tar cf t $long l $name; tar tf t
tar xf t -C out; cat out/l; ls out
### tar reports failures
echo a > f; tar cf t f
tar cf u; echo $?
tar cf u none f; tar tf u
tar cf none/u f; echo $?
tar cf u -C none f; echo $?
tar xf t -C f; echo $?
tar xf none; echo $?
tar xf t none; echo $?
tar f t; echo $?
head -c 100 t | tar t; echo $?
{ head -c 513 t | tar x; } 2>/dev/null; echo $?
{ yes | head -c 1024 | tar t; } 2>/dev/null; echo $?
head -c 1024 t | tar t
{ gzip < t | head -c 30 > cut; tar tf cut; } 2>/dev/null; echo $?
### gzip replaces files, and keeps their mode and time
seq 1000 > f; chmod 640 f; touch -d @86400 f
gzip f; ls; stat -c %a f.gz
gzip -t f.gz; ls
zcat f.gz | tail -n 1
gunzip -k f.gz; ls; stat -c '%a %Y' f
gzip f; echo $?
gzip -f f; ls
cp f.gz a.tgz; gzip -d a.tgz; ls
gzip -dc f.gz f.gz | wc -l
cat f.gz f.gz | gunzip | wc -l
gunzip a.tar; echo $?
zcat < a.tar; echo $?
gunzip < a.tar; echo $?
gzip none; echo $?
{ head -c 100 f.gz | gunzip >/dev/null; } 2>/dev/null; echo $?
: | gzip | gunzip | wc -c
