// Every command of the containers' base system. A new one needs a file in this folder or a folder below, and a line here.
import type { Tool } from '../tool.ts';
import { awk } from './awk/awk.ts';
import { base64 } from './base64.ts';
import { basename } from './basename.ts';
import { bc } from './bc/bc.ts';
import { busybox } from './busybox.ts';
import { cat } from './cat.ts';
import { checksums } from './checksums.ts';
import { chmod } from './chmod.ts';
import { chown } from './chown.ts';
import { chroot } from './chroot.ts';
import { cksum } from './cksum.ts';
import { cmp } from './cmp.ts';
import { comm } from './comm.ts';
import { cp } from './cp.ts';
import { cut } from './cut.ts';
import { date } from './date.ts';
import { dc } from './dc.ts';
import { dd } from './dd.ts';
import { df } from './df.ts';
import { diff } from './diff/diff.ts';
import { dirname } from './dirname.ts';
import { dmesg } from './dmesg.ts';
import { dos2unix } from './dos2unix.ts';
import { du } from './du.ts';
import { echo } from './echo.ts';
import { env, printenv } from './env.ts';
import { expand, unexpand } from './expand.ts';
import { expr } from './expr.ts';
import { factor } from './factor.ts';
import { falseTool } from './false.ts';
import { find } from './find.ts';
import { fold } from './fold.ts';
import { free } from './free.ts';
import { getent } from './network/getent.ts';
import { grep } from './grep.ts';
import { gzip } from './gzip.ts';
import { head } from './head.ts';
import { hexdump } from './hexdump.ts';
import { install } from './install.ts';
import { join } from './join.ts';
import { numfmt } from './numfmt.ts';
import { hostname } from './hostname.ts';
import { id, whoami, groups } from './id.ts';
import { jq } from './jq/jq.ts';
import { kill } from './kill.ts';
import { less } from './less.ts';
import { ln } from './ln.ts';
import { ls } from './ls.ts';
import { mkdir } from './mkdir.ts';
import { mkfifo } from './mkfifo.ts';
import { su } from './su.ts';
import { nologin } from './nologin.ts';
import { crontab } from './crontab.ts';
import { sessions } from './sessions.ts';
import { lscpu } from './lscpu.ts';
import { addGroup, addUser, changeUser, removeAccount } from './manage-accounts.ts';
import { mktemp } from './mktemp.ts';
import { mongosh } from './network/mongosh.ts';
import { envsubst } from './envsubst.ts';
import { fallocate } from './fallocate.ts';
import { link, unlink } from './link.ts';
import { ab } from './network/load/ab.ts';
import { hey } from './network/load/hey.ts';
import { pwd } from './pwd.ts';
import { mount, mountpoint } from './mount.ts';
import { mv } from './mv.ts';
import { amqpTools } from './network/amqp-tools.ts';
import { curl } from './network/curl/curl.ts';
import { dig, host } from './network/dig.ts';
import { busyboxHttpd } from './network/httpd.ts';
import { arp, ip, ifconfig, route } from './network/interfaces.ts';
import { nc } from './network/nc.ts';
import { pgDump } from './network/pg-dump.ts';
import { redisCli } from './network/redis-cli.ts';
import { mysqlAdmin, mysqlClient, mysqlDump } from './network/mysql-clients.ts';
import { pgIsReady, psql } from './network/postgres-clients.ts';
import { nslookup } from './network/nslookup.ts';
import { iptables, iptablesSave, ipvsadm, nft } from './network/packet-rules.ts';
import { ping, traceroute } from './network/ping.ts';
import { ss, netstat } from './network/socket-list.ts';
import { telnet } from './network/telnet.ts';
import { wget } from './network/wget.ts';
import { nice, nohup, setsid } from './nice.ts';
import { nl } from './nl.ts';
import { nproc } from './nproc.ts';
import { od } from './od.ts';
import { packageManagers } from './package-managers.ts';
import { paste } from './paste.ts';
import { perl } from './perl/perl.ts';
import { pgrep } from './pgrep.ts';
import { pidof } from './pidof.ts';
import { printf } from './printf.ts';
import { ps } from './ps.ts';
import { readlink } from './readlink.ts';
import { realpath } from './realpath.ts';
import { rev } from './rev.ts';
import { rm } from './rm.ts';
import { rmdir } from './rmdir.ts';
import { sed } from './sed/sed.ts';
import { seq } from './seq.ts';
import { sh, bash } from './sh.ts';
import { shuf } from './shuf.ts';
import { sleep, usleep } from './sleep.ts';
import { sort } from './sort/sort.ts';
import { split } from './split.ts';
import { stat } from './stat.ts';
import { stressNg } from './stress/stress-ng.ts';
import { stress } from './stress/stress.ts';
import { strings } from './strings.ts';
import { sync } from './sync.ts';
import { sysctl } from './sysctl.ts';
import { tac } from './tac.ts';
import { tail } from './tail.ts';
import { tar } from './tar.ts';
import { tee } from './tee.ts';
import { test } from './test.ts';
import { time } from './time.ts';
import { timeout } from './timeout.ts';
import { top } from './top.ts';
import { touch } from './touch.ts';
import { tr } from './tr.ts';
import { trueTool } from './true.ts';
import { truncate } from './truncate.ts';
import { tty, clear, stty } from './tty.ts';
import { arch, uname } from './uname.ts';
import { uniq } from './uniq.ts';
import { uptime } from './uptime.ts';
import { vi } from './vi.ts';
import { watch } from './watch.ts';
import { wc } from './wc.ts';
import { which } from './which.ts';
import { xargs } from './xargs.ts';
import { xxd } from './xxd.ts';
import { yes } from './yes.ts';

export const tools: readonly Tool[] = [
  addGroup,
  addUser,
  changeUser,
  crontab,
  lscpu,
  mkfifo,
  nologin,
  removeAccount,
  sessions,
  su,
  ab,
  amqpTools,
  arch,
  arp,
  awk,
  base64,
  basename,
  bash,
  bc,
  busybox,
  busyboxHttpd,
  cat,
  checksums,
  chmod,
  chown,
  chroot,
  cksum,
  clear,
  cmp,
  comm,
  cp,
  curl,
  cut,
  date,
  dc,
  dd,
  df,
  diff,
  dig,
  dirname,
  dmesg,
  dos2unix,
  du,
  echo,
  env,
  envsubst,
  expand,
  expr,
  factor,
  fallocate,
  falseTool,
  find,
  fold,
  free,
  getent,
  grep,
  groups,
  gzip,
  head,
  hexdump,
  hey,
  host,
  hostname,
  id,
  ifconfig,
  install,
  ip,
  join,
  numfmt,
  jq,
  kill,
  less,
  link,
  ln,
  ls,
  mkdir,
  mktemp,
  mongosh,
  mount,
  mountpoint,
  mv,
  mysqlAdmin,
  mysqlClient,
  mysqlDump,
  nc,
  netstat,
  nice,
  nl,
  nohup,
  nproc,
  nslookup,
  iptables,
  iptablesSave,
  ipvsadm,
  nft,
  od,
  packageManagers,
  paste,
  perl,
  pgIsReady,
  pgrep,
  pidof,
  ping,
  printenv,
  printf,
  ps,
  psql,
  pwd,
  readlink,
  realpath,
  pgDump,
  redisCli,
  rev,
  rm,
  rmdir,
  route,
  sed,
  seq,
  setsid,
  sh,
  shuf,
  sleep,
  sort,
  split,
  ss,
  stat,
  stress,
  stressNg,
  strings,
  stty,
  sync,
  sysctl,
  tac,
  tail,
  tar,
  tee,
  telnet,
  test,
  time,
  timeout,
  top,
  touch,
  tr,
  traceroute,
  trueTool,
  truncate,
  tty,
  uname,
  unexpand,
  uniq,
  unlink,
  uptime,
  usleep,
  vi,
  watch,
  wc,
  wget,
  which,
  whoami,
  xargs,
  xxd,
  yes,
];
