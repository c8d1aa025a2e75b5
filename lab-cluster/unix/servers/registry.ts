// The server programs that images can contain. Unlike the tools, no image has all of them.
import type { Tool } from '../tool.ts';
import { agnhost } from './agnhost/agnhost.ts';
import { echoBasic } from './echo-basic.ts';
import { etcd } from './etcd.ts';
import { gatewayProxy } from './gateway/proxy.ts';
import { goStress } from './go-stress.ts';
import { webhookCertgen } from './ingress/certgen.ts';
import { ingressController } from './ingress/controller.ts';
import { httpEcho } from './http-echo.ts';
import { httpd } from './httpd.ts';
import { memcached } from './memcached.ts';
import { mongod } from './mongo/mongod.ts';
import { nginx } from './nginx/nginx.ts';
import { node } from './node.ts';
import { npm } from './npm.ts';
import { pip } from './pip.ts';
import { podinfo } from './podinfo.ts';
import { python } from './python-http.ts';
import { rabbitmq } from './rabbitmq.ts';
import { redis } from './redis/redis.ts';
import { scriptServer } from './script-server.ts';
import { mysql } from './sql/mysql.ts';
import { postgres } from './sql/postgres.ts';
import { traefik } from './traefik/traefik.ts';
import { traffic } from './traffic.ts';
import { whoami } from './whoami.ts';
import { wordpress } from './wordpress.ts';

export const servers: readonly Tool[] = [
  agnhost,
  echoBasic,
  etcd,
  gatewayProxy,
  goStress,
  httpEcho,
  httpd,
  ingressController,
  memcached,
  mongod,
  mysql,
  nginx,
  node,
  npm,
  pip,
  podinfo,
  postgres,
  python,
  rabbitmq,
  redis,
  scriptServer,
  traefik,
  traffic,
  webhookCertgen,
  whoami,
  wordpress,
];
