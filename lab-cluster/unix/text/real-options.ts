// The options of the real tools, so that an option which kubelab lacks is not reported as a typing mistake. An entry
// has the tool's letters, and then its long names. Most are those that `--help` lists in Debian 12.
import type { Toolkit } from '../program.ts';

const FULL = `
ab:-ABCEHPSTVXZbcdefghiklmnpqrstuvwxyz
base64:-diw decode ignore-garbage wrap
basename:-asz multiple suffix zero
cat:-AETbenstuv number number-nonblank show-all show-ends show-nonprinting show-tabs squeeze-blank
chgrp:-HLPRcfhv changes dereference no-dereference no-preserve-root preserve-root quiet recursive reference silent verbose
chmod:-Rcfv changes no-preserve-root preserve-root quiet recursive reference silent verbose
chown:-HLPRcfhv changes dereference from no-dereference no-preserve-root preserve-root quiet recursive reference silent verbose
chroot:- groups skip-chdir userspec
cksum:-aclwz algorithm check debug ignore-missing length quiet status strict tag untagged warn zero
cmp:-bilnsv bytes ignore-initial print-bytes quiet silent verbose
column:-EHJLNORTVWcdehilnoprstx fillrows json keep-empty-lines output-separator output-width separator table table-columns
  table-columns-limit table-header-repeat table-hide table-name table-noextreme table-noheadings table-order table-right table-truncate
  table-wrap tree tree-id tree-parent
comm:-123z check-order nocheck-order output-delimiter total zero-terminated
cp:-HLPRSTZabdfilnprstuvx archive attributes-only backup context copy-contents dereference force interactive link no-clobber
  no-dereference no-preserve no-target-directory one-file-system parents preserve recursive reflink remove-destination sparse
  strip-trailing-slashes suffix symbolic-link target-directory update verbose
curl:-012346ABCDEFGHIJKLMNOPQRSTUVXYZabcdefghijklmnopqrstuvwxyz abstract-unix-socket alt-svc anyauth append aws-sigv4 basic cacert capath
  cert cert-status cert-type ciphers compressed compressed-ssh config connect-timeout connect-to continue-at cookie cookie-jar create-dirs
  create-file-mode crlf crlfile curves data data-ascii data-binary data-raw data-urlencode delegation digest disable disable-eprt
  disable-epsv disallow-username-in-url dns-interface dns-ipv4-addr dns-ipv6-addr dns-servers doh-cert-status doh-insecure doh-url
  dump-header egd-file engine etag-compare etag-save expect100-timeout fail fail-early fail-with-body false-start form form-escape
  form-string ftp-account ftp-alternative-to-user ftp-create-dirs ftp-method ftp-pasv ftp-port ftp-pret ftp-skip-pasv-ip ftp-ssl-ccc
  ftp-ssl-ccc-mode ftp-ssl-control get globoff happy-eyeballs-timeout-ms haproxy-protocol head header hostpubmd5 hostpubsha256 hsts
  http0.9 http1.0 http1.1 http2 http2-prior-knowledge http3 http3-only ignore-content-length include insecure interface ipv4 ipv6 json
  junk-session-cookies keepalive-time key key-type krb libcurl limit-rate list-only local-port location location-trusted login-options
  mail-auth mail-from mail-rcpt mail-rcpt-allowfails manual max-filesize max-redirs max-time metalink negotiate netrc netrc-file
  netrc-optional next no-alpn no-buffer no-clobber no-keepalive no-npn no-progress-meter no-sessionid noproxy ntlm ntlm-wb oauth2-bearer
  output output-dir parallel parallel-immediate parallel-max pass path-as-is pinnedpubkey post301 post302 post303 preproxy progress-bar
  proto proto-default proto-redir proxy proxy-anyauth proxy-basic proxy-cacert proxy-capath proxy-cert proxy-cert-type proxy-ciphers
  proxy-crlfile proxy-digest proxy-header proxy-insecure proxy-key proxy-key-type proxy-negotiate proxy-ntlm proxy-pass proxy-pinnedpubkey
  proxy-service-name proxy-ssl-allow-beast proxy-ssl-auto-client-cert proxy-tls13-ciphers proxy-tlsauthtype proxy-tlspassword
  proxy-tlsuser proxy-tlsv1 proxy-user proxy1.0 proxytunnel pubkey quote random-file range rate raw referer remote-header-name remote-name
  remote-name-all remote-time remove-on-error request request-target resolve retry retry-all-errors retry-connrefused retry-delay
  retry-max-time sasl-authzid sasl-ir service-name show-error silent socks4 socks4a socks5 socks5-basic socks5-gssapi socks5-gssapi-nec
  socks5-gssapi-service socks5-hostname speed-limit speed-time ssl ssl-allow-beast ssl-auto-client-cert ssl-no-revoke ssl-reqd
  ssl-revoke-best-effort sslv2 sslv3 stderr styled-output suppress-connect-headers tcp-fastopen tcp-nodelay telnet-option tftp-blksize
  tftp-no-options time-cond tls-max tls13-ciphers tlsauthtype tlspassword tlsuser tlsv1 tlsv1.0 tlsv1.1 tlsv1.2 tlsv1.3 tr-encoding trace
  trace-ascii trace-time unix-socket upload-file url url-query use-ascii user user-agent verbose write-out xattr
cut:-Mbcdfnsz bytes characters complement delimiter fields only-delimited output-delimiter zero-terminated
date:-IRdfrsu date debug file iso-8601 reference resolution rfc-3339 rfc-email set universal utc
df:-BHPTahikltvx all block-size exclude-type human-readable inodes local no-sync output portability print-type si sync total type
diff:-BCDEFINSTUWXZabcdeilnpqrstuvwxy brief color context ed exclude exclude-from expand-tabs from-file horizon-lines ifdef
  ignore-all-space ignore-blank-lines ignore-case ignore-file-name-case ignore-matching-lines ignore-space-change ignore-tab-expansion
  ignore-trailing-space initial-tab label left-column line-format minimal new-file no-dereference no-ignore-file-name-case normal paginate
  palette rcs recursive report-identical-files show-c-function show-function-line side-by-side speed-large-files starting-file
  strip-trailing-cr suppress-blank-empty suppress-common-lines tabsize text to-file unidirectional-new-file unified width
dirname:-z zero
dmesg:-CDEFHJLPSTVWcdefhklnprstuwx buffer-size clear color console-level console-off console-on ctime decode facility file follow
  follow-new force-prefix human json kernel level noescape nopager notime raw read-clear reltime show-delta since syslog time-format until
  userspace
du:-0BDHLPSXabcdhklmstx all apparent-size block-size bytes count-links dereference dereference-args exclude exclude-from files0-from
  human-readable inodes max-depth no-dereference null one-file-system separate-dirs si summarize threshold time time-style total
env:-0CSiuv block-signal chdir debug default-signal ignore-environment ignore-signal list-signal-handling null split-string unset
expand:-it initial tabs
fallocate:-Vcdhilnopvxz collapse-range dig-holes insert-range keep-size length offset posix punch-hole verbose zero-range
fold:-bsw bytes spaces width
free:-Vbcghklmstvw bytes committed count gibi giga human kibi kilo lohi mebi mega pebi peta seconds si tebi tera total wide
getent:-AVis no-addrconfig no-idn service usage
grep:-ABCDEFGHILPRTUVZabcdefhilmnoqrsvwxz after-context basic-regexp before-context binary binary-files byte-offset color colour context
  count dereference-recursive devices directories exclude exclude-dir exclude-from extended-regexp file files-with-matches
  files-without-match fixed-strings group-separator ignore-case include initial-tab invert-match label line-buffered line-number
  line-regexp max-count no-filename no-group-separator no-ignore-case no-messages null null-data only-matching perl-regexp quiet recursive
  regexp silent text with-filename word-regexp
groupadd:-KPRUfghopr force gid key non-unique password prefix root system users
gzip:-19LNSVcdfhklnqrtv best decompress fast force keep license list name no-name quiet recursive rsyncable stdout suffix synchronous test
  verbose
head:-cnqvz bytes lines quiet silent verbose zero-terminated
hexdump:-CLVbcdefhnosvx canonical color format format-file length no-squeezing one-byte-char one-byte-octal skip two-bytes-decimal
  two-bytes-hex two-bytes-octal
hey:-ADHTacdmnoqtxz
hostname:-AFIabdfisy alias all-fqdns all-ip-addresses boot domain file fqdn ip-address long nis short yp
id:-GZagnruz context group groups name real user zero
install:-CDSTZbcdgmopstv backup compare context directory group mode no-target-directory owner preserve-context preserve-timestamps strip
  strip-program suffix target-directory verbose
join:-12aeijotvz check-order header ignore-case nocheck-order zero-terminated
journalctl:-DFMNSUabcefghkmnopqrtux after-cursor all boot case-sensitive catalog cursor cursor-file directory disk-usage dmesg
  dump-catalog facility field fields file flush follow force grep header identifier image interval lines list-boots list-catalog machine
  merge namespace no-full no-hostname no-pager no-tail output output-fields pager-end priority quiet relinquish-var reverse root rotate
  setup-keys show-cursor since smart-relinquish-var sync system unit until update-catalog user user-unit utc vacuum-files vacuum-size
  vacuum-time verify verify-key
jq:-CLMRSVacefjnrs ascii-output color-output exit-status from-file indent raw-output0 seq stream stream-errors tab unbuffered
ln:-FLPSTbdfinrstv backup directory force interactive logical no-dereference no-target-directory physical relative suffix symbolic
  target-directory verbose
ls:-1ABCDFGHILNQRSTUXZabcdfghiklmnopqrstuvwx all almost-all author block-size classify color context dereference dereference-command-line
  dereference-command-line-symlink-to-dir directory dired escape file-type format full-time group-directories-first hide
  hide-control-chars human-readable hyperlink ignore ignore-backups indicator-style inode kibibytes literal no-group numeric-uid-gid
  quote-name quoting-style recursive reverse show-control-chars si size sort tabsize time time-style width zero
lscpu:-BCJVabcehpsxy all bytes caches extended hex json offline online output-all parse physical sysroot
md5sum:-bctwz binary check ignore-missing quiet status strict tag text warn zero
mkdir:-Zmpv context mode parents verbose
mkfifo:-Zm context mode
mkswap:-LUVcfhpqv check force label lock pagesize quiet swapversion uuid verbose
mktemp:-dpqtu directory dry-run quiet suffix tmpdir
modprobe:-CDRSVabcdfinqrsv all config dirname dry-run first-time force ignore-install quiet remove show-depends showconfig verbose
mongosh:-fpu apiVersion authenticationMechanism json nodb retryWrites shell ssl tls tlsAllowInvalidCertificates tlsAllowInvalidHostnames
  tlsCAFile tlsCertificateKeyFile verbose
mount:-BFLMNORTUVacfhilmnortvw all bind fake fork fstab internal-only label make-private make-rprivate make-rshared make-rslave
  make-runbindable make-shared make-slave make-unbindable mkdir move namespace no-canonicalize no-mtab options options-mode options-source
  options-source-force rbind read-only read-write rw show-labels source target target-prefix test-opts types uuid verbose
mountpoint:-Vdhqx devno fs-devno nofollow quiet
mv:-STZbfintuv backup context force interactive no-clobber no-target-directory strip-trailing-slashes suffix target-directory update
  verbose
mysql:-ABCDEHNPSVXefhnpqrstuvw batch connect-timeout default-character-set defaults-extra-file defaults-file force local-infile protocol
  raw socket ssl ssl-ca ssl-mode table verbose vertical xml
nc:-46CDFIMNOPSTUVWXZbdhiklmnpqrstuvwxz
netstat:-CFMNWZacegilnoprsv all cache context continuous extend fib groups interfaces listening masquerade numeric numeric-hosts
  numeric-ports numeric-users programs route statistics symbolic timers verbose wide
nl:-bdfhilnpsvw body-numbering footer-numbering header-numbering join-blank-lines line-increment no-renumber number-format
  number-separator number-width section-delimiter starting-line-number
nproc:- all ignore
nsenter:-CFGSTUVWZahimnprtuw all cgroup follow-context ipc mount net no-fork pid preserve-credentials root setgid setuid target time user
  uts wd wdns
numfmt:-Mdz debug delimiter field format from from-unit grouping header invalid padding round suffix to to-unit zero-terminated
od:-ANSabcdfijlostvwx address-radix endian format output-duplicates read-bytes skip-bytes strings traditional width
paste:-dsz delimiters serial zero-terminated
pg_dump:-BCEFNOSTUVWZabcdefhjnpstvwx binary-upgrade blobs clean column-inserts compress create data-only dbname disable-dollar-quoting
  disable-triggers enable-row-security encoding exclude-schema exclude-table exclude-table-data extension extra-float-digits file format
  host if-exists include-foreign-data inserts jobs load-via-partition-root lock-wait-timeout no-blobs no-comments no-owner no-password
  no-privileges no-publications no-security-labels no-subscriptions no-sync no-table-access-method no-tablespaces no-toast-compression
  no-unlogged-table-data on-conflict-do-nothing password port quote-all-identifiers restrict-key role rows-per-insert schema schema-only
  section serializable-deferrable snapshot strict-names superuser table use-set-session-authorization username verbose
ping:-46ABCDFILMNOQRSTUVWabcdefhilmnpqrstvw
psql:-01AEFHLPRSTUVWXabcdefhlnopqstvwxz command csv dbname echo-all echo-errors echo-hidden echo-queries expanded field-separator
  field-separator-zero file host html list log-file no-align no-password no-psqlrc no-readline output password port pset quiet
  record-separator record-separator-zero set single-line single-step single-transaction table-attr tuples-only username variable
readlink:-efmnqsvz canonicalize canonicalize-existing canonicalize-missing no-newline quiet silent verbose zero
realpath:-LPemqsz canonicalize-existing canonicalize-missing logical no-symlinks physical quiet relative-base relative-to strip zero
redis-cli:-23DXacdehinprstux askpass bigkeys cacert cert cluster csv eval insecure json key latency pattern pipe rdb scan stat tls user
rm:-IRdfirv dir force interactive no-preserve-root one-file-system preserve-root recursive verbose
rmdir:-pv ignore-fail-on-non-empty parents verbose
sed:-Eefilnrsuz debug expression file follow-symlinks in-place line-length null-data posix quiet regexp-extended sandbox separate silent
  unbuffered
seq:-fsw equal-width format separator
sha1sum:-bctwz binary check ignore-missing quiet status strict tag text warn zero
sha256sum:-bctwz binary check ignore-missing quiet status strict tag text warn zero
shuf:-einorz echo head-count input-range output random-source repeat zero-terminated
sort:-CMRSTVbcdfghikmnorstuz batch-size buffer-size check compress-program debug dictionary-order field-separator files0-from
  general-numeric-sort human-numeric-sort ignore-case ignore-leading-blanks ignore-nonprinting key merge month-sort numeric-sort output
  parallel random-sort random-source reverse sort stable temporary-directory unique version-sort zero-terminated
split:-Cabdelntux additional-suffix bytes elide-empty-files filter hex-suffixes line-bytes lines number numeric-suffixes separator
  suffix-length unbuffered verbose
ss:-046ADEFHKMNOSTVZabdefhilmnoprstuwxz all bpf cgroup context contexts dccp diag events extended family filter inet-sockopt info ipv4
  ipv6 kill listening memory mptcp net no-header numeric oneline options packet processes query raw resolve sctp socket summary tcp
  threads tipc tipcinfo tos udp unix vsock xdp
stat:-Lcft cached dereference file-system format printf terse
strings:-TUVadefhnostvw all bytes data encoding include-all-whitespace output-separator print-file-name radix target unicode
su:-GPVcfghlmpsw command fast group login preserve-environment pty session-command shell supp-group whitelist-environment
swapoff:-LUVahv all verbose
swapon:-LUVadefhopsv all bytes discard fixpgsz ifexists noheadings options priority raw show summary verbose
sysctl:-ANVXabdefhnopqrwx all binary deprecated dry-run ignore load names pattern quiet system values write
systemctl:-HMPTafhilnopqrst all boot-loader-entry boot-loader-menu check-inhibitors dry-run failed firmware-setup force full global host
  image job-mode kill-whom legend lines machine marked mkdir no-ask-password no-block no-pager no-reload no-wall now output plain
  preset-mode property quiet read-only recursive reverse root runtime show-transaction show-types signal state system timestamp type user
  value wait what with-dependencies
tac:-brs before regex separator
tail:-Fcfnqsvz bytes follow lines max-unchanged-stats pid quiet retry silent sleep-interval verbose zero-terminated
tar:-ABCFGHIJKLMNOPRSTUVWXZabcdfghijklmnoprstuvwxz absolute-names acls add-file after-date anchored append atime-preserve auto-compress
  backup block-number blocking-factor bzip2 catenate check-device check-links checkpoint checkpoint-action clamp-mtime compare compress
  concatenate confirmation create delay-directory-restore delete dereference diff directory exclude exclude-backups exclude-caches
  exclude-caches-all exclude-caches-under exclude-from exclude-ignore exclude-ignore-recursive exclude-tag exclude-tag-all
  exclude-tag-under exclude-vcs exclude-vcs-ignores extract file files-from force-local format full-time get group group-map gunzip gzip
  hard-dereference hole-detection ignore-case ignore-command-error ignore-failed-read ignore-zeros incremental index-file info-script
  interactive keep-directory-symlink keep-newer-files keep-old-files label level list listed-incremental lzip lzma lzop mode mtime
  multi-volume new-volume-script newer newer-mtime no-acls no-anchored no-auto-compress no-check-device no-delay-directory-restore
  no-ignore-case no-ignore-command-error no-null no-overwrite-dir no-quote-chars no-recursion no-same-owner no-same-permissions no-seek
  no-selinux no-unquote no-verbatim-files-from no-wildcards no-wildcards-match-slash no-xattrs null numeric-owner occurrence old-archive
  one-file-system one-top-level overwrite overwrite-dir owner owner-map pax-option portability posix preserve-order preserve-permissions
  quote-chars quoting-style read-full-records record-size recursion recursive-unlink remove-files restrict rmt-command rsh-command
  same-order same-owner same-permissions seek selinux show-defaults show-omitted-dirs show-snapshot-field-ranges show-stored-names
  show-transformed-names skip-old-files sort sparse sparse-version starting-file strip-components suffix tape-length test-label to-command
  to-stdout totals touch transform uncompress ungzip unlink-first unquote update usage use-compress-program utc verbatim-files-from
  verbose verify volno-file warning wildcards wildcards-match-slash xattrs xattrs-exclude xattrs-include xform xz zstd
tee:-aip append ignore-interrupts output-error
timeout:-ksv foreground kill-after preserve-status signal verbose
top:-1EHOSUVbcdehinopsuw accum-time-toggle batch-mode cmdline-toggle delay filter-any-user filter-only-euser idle-toggle iterations
  list-fields pid scale-summary-mem scale-task-mem secure-mode single-cpu-toggle sort-override threads-show width
touch:-acdfhmrt date no-create no-dereference reference time
tr:-Ccdst complement delete squeeze-repeats truncate-set1
tree:-ACDFHIJLNPQRSTUXacdfghilnopqrstuvx charset dirsfirst du filelimit gitignore ignore-case inodes matchdirs noreport prune si sort
  timefmt
truncate:-cors io-blocks no-create reference size
uname:-aimnoprsv all hardware-platform kernel-name kernel-release kernel-version machine nodename operating-system processor
uniq:-Dcdfisuwz all-repeated check-chars count group ignore-case repeated skip-chars skip-fields unique zero-terminated
uptime:-Vhps pretty since
useradd:-DFGKMNPRUZbcdefghklmoprsu add-subids-for-system badname base-dir btrfs-subvolume-home comment create-home defaults expiredate gid
  groups home-dir inactive key no-create-home no-log-init no-user-group non-unique password prefix root selinux-user shell skel system uid
  user-group
usermod:-GLPRUVWZabcdefghlmoprsuvw add-subgids add-subuids append badname comment del-subgids del-subuids expiredate gid groups home
  inactive lock login move-home non-unique password prefix remove root selinux-user shell uid unlock
watch:-bcdeghnpqtvwx beep chgexit color differences equexit errexit exec interval no-title no-wrap precise
wc:-Lclmw bytes chars files0-from lines max-line-length words
wget:-46ABDEFHIKLNOPQRSTUVXabcdehiklmopqrtvwx accept accept-regex adjust-extension append-output ask-password auth-no-challenge background
  backup-converted backups base bind-address body-data body-file ca-certificate ca-directory certificate certificate-type ciphers
  compression config connect-timeout content-disposition content-on-error continue convert-file-only convert-links crl-file cut-dirs debug
  default-page delete-after directory-prefix dns-timeout domains exclude-directories exclude-domains execute follow-ftp follow-tags
  force-directories force-html ftp-password ftp-user ftps-clear-data-connection ftps-fallback-to-ftp ftps-implicit ftps-resume-ssl header
  hsts-file http-password http-user https-only ignore-case ignore-length ignore-tags include-directories inet4-only inet6-only input-file
  keep-session-cookies level limit-rate load-cookies local-encoding max-redirect method mirror no-cache no-check-certificate no-clobber
  no-config no-cookies no-directories no-dns-cache no-glob no-host-directories no-hsts no-http-keep-alive no-if-modified-since no-iri
  no-netrc no-parent no-passive-ftp no-proxy no-remove-listing no-use-server-timestamps no-verbose no-warc-compression no-warc-digests
  no-warc-keep-log output-document output-file page-requisites password pinnedpubkey post-data post-file prefer-family
  preserve-permissions private-key private-key-type progress protocol-directories proxy-password proxy-user quiet quota random-wait
  read-timeout recursive referer regex-type reject reject-regex rejected-log relative remote-encoding report-speed restrict-file-names
  retr-symlinks retry-connrefused retry-on-http-error save-cookies save-headers secure-protocol server-response show-progress span-hosts
  spider start-pos strict-comments timeout timestamping tries trust-server-names unlink use-askpass user user-agent verbose wait waitretry
  warc-cdx warc-dedup warc-file warc-header warc-max-size warc-tempdir xattr
whereis:-BMSVbfhlmsu
who:-HTabdlmpqrstuw all boot count dead heading ips login lookup mesg message process runlevel short time users writable
xargs:-0EILPadeilnoprstx arg-file delimiter eof exit interactive max-args max-chars max-lines max-procs no-run-if-empty null open-tty
  process-slot-var replace show-limits verbose
xxd:-CEabcdeghilnorsuv
`;

const BUSYBOX = `
base64:-dw basename:-as cat:-Abentv chgrp:-HLPRcfhv chmod:-Rcfv chown:-HLPRcfhv chroot:- cksum:- cmp:-lns comm:- cp:-HLPRTadfilnprstu
cut:-DFObcdfns date:-DIRdru dd:- df:-BPTahikmt diff:-BLNSTUabdiqrstw dirname:- dmesg:-cnrs du:-HLabcdhklmsx env:-0iu expand:-it
fallocate:-lo fold:-bsw free:- grep:-ABCEFHLRcefhilmnoqrsvwxz gzip:-cdfkt head:-Ncnqv hexdump:-Cbcdefnosvx hostname:-Fdfis
httpd:-cdefhimpruv id:-Ggnru install:- less:-EFIMNRSm ln:-STbfnsv ls:-1AFHLRSXadhilnprstvwx color full-time group-directories-first
md5sum:-csw mkdir:-mp mkfifo:-m mkswap:-L mktemp:-dpqtu mount:-OTafirt mountpoint:- mv:-Tfint nc:-efilpw netstat:-aelnrtuwx nl:-bisvw
nproc:- all ignore nsenter:-FGSUimnprtuw preserve-credentials od:- paste:-ds pidof:- ping:-46AIWcipqstw readlink:-fnv realpath:-
rm:-Rfir rmdir:-p ignore-fail-on-non-empty sed:-Eefinr seq:-sw sha1sum:-csw sha256sum:-csw shuf:-einoz sort:-MVbcdfgiknorstuz split:-
stat:-Lcft strings:-fnot su:- swapoff:-a swapon:-ade sysctl:-aenpqw tac:- tail:-Fcfnqsv tar:-CJOZafhjkmovz lzma no-recursion
no-same-permissions numeric-owner overwrite strip-components to-command tee:-ai timeout:- top:-Hbdn touch:-acdhmrt tr:-cds
traceroute:-46Ffilmnpqrstvwz tree:- truncate:-cs uname:-aimnoprsv uniq:-cdfisuwz uptime:- watch:-nt wc:-Lclmw wget:-OPSUYcoq header
no-check-certificate post-data post-file spider who:-Ha xargs:-0EIPaenprstx xxd:-cgiloprs
`;

const ALIASES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    egrep: 'grep',
    fgrep: 'grep',
    gunzip: 'gzip',
    mariadb: 'mysql',
    mongo: 'mongosh',
    netcat: 'nc',
    zcat: 'gzip',
  }),
);

export function isOfBusybox(name: string): boolean {
  return BUSYBOX.split(/\s/).some((entry) => entry.startsWith(`${ALIASES.get(name) ?? name}:`));
}

/** `written`: `-x` or `--name`. Undefined if the options of the program are unknown. */
export function isRealOption(program: string, written: string, toolkit: Toolkit): boolean | undefined {
  const file = program.replace(/^.*\//, '');
  const name = ALIASES.get(file) ?? file;
  const entryIn = (table: string): string | undefined =>
    table.split(/\s(?=\S+:)/).find((entry) => entry.startsWith(`${name}:`));
  const entry = (toolkit === 'busybox' ? entryIn(BUSYBOX) : undefined) ?? entryIn(FULL);
  if (entry === undefined) return undefined;
  const [letters = '', ...long] = entry
    .slice(name.length + 2)
    .trimEnd()
    .split(/\s+/);
  return written.length === 2 ? letters.includes(written.charAt(1)) : long.includes(written.slice(2));
}
