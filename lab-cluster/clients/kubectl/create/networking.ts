// `kubectl create service` and `ingress`.
import { dns1123Subdomain, portName, portNumber } from '../../../api/shared/names/names.ts';
import { type Command, defineCommand } from '../cli/command.ts';
import { fail } from '../cli/errors.ts';
import type { Flags } from '../cli/flags.ts';
import type { JsonMap } from '../values.ts';
import { cut, intOrString } from '../write/flag-values.ts';
import { defineGenerator } from './generator.ts';

export const service = defineCommand({
  name: 'service',
  aliases: ['svc'],
  summary: 'Create a service using a specified subcommand',
  subcommands: [
    defineService('ClusterIP', {
      clusterip: { type: 'string', help: 'The cluster IP, or None for a headless Service.' },
    }),
    defineService('ExternalName', {
      'external-name': { type: 'string', help: 'The DNS name for which the Service stands.' },
    }),
    defineService('LoadBalancer', {}),
    defineService('NodePort', { 'node-port': { type: 'int', help: 'The port on each node.' } }),
  ],
});

function defineService(type: string, own: Flags): Command {
  return defineGenerator({
    name: type.toLowerCase(),
    plural: 'services',
    summary: `Create ${type === 'ExternalName' ? 'an' : 'a'} ${type} service`,
    usage: 'NAME [--tcp=port:targetPort]',
    errorPrefix: `failed to create ${type} service: `,
    required: type === 'ExternalName' ? ['external-name'] : [],
    flags: { ...own, tcp: { type: 'strings', help: 'A port, as PORT or PORT:TARGET_PORT.' } } as Flags,
    build({ name, flags: { tcp, clusterip: clusterIP, 'external-name': externalName, 'node-port': nodePort } }) {
      const pairs = tcp as readonly string[];
      if (pairs.length === 0 && clusterIP !== 'None' && type !== 'ExternalName')
        fail('at least one tcp port specifier must be provided');
      if (typeof externalName === 'string' && dns1123Subdomain(externalName).length > 0)
        fail(`invalid service external name ${externalName}`);
      const ports = pairs.map((pair) => ({ ...servicePort(pair), nodePort }));
      return {
        metadata: { labels: { app: name } },
        spec: { type, selector: { app: name }, ports, clusterIP, externalName },
      };
    },
  });
}

function servicePort(pair: string): JsonMap {
  const [text = '', target = text] = pair.split(':');
  const port = Number(text);
  if (!/^\d+$/.test(text) || port > 65_535)
    fail(
      `strconv.ParseUint: parsing ${JSON.stringify(text)}: ${/^\d+$/.test(text) ? 'value out of range' : 'invalid syntax'}`,
    );
  const targetPort = intOrString(target);
  const problems = typeof targetPort === 'number' ? portNumber(targetPort) : portName(targetPort);
  if (problems.length > 0) fail(problems.join(','));
  return { name: pair.replaceAll(':', '-'), port, targetPort, protocol: 'TCP' };
}

interface Rule {
  readonly host: string;
  readonly path: JsonMap;
  /** Undefined without TLS. Empty for the default certificate. */
  readonly secretName: string | undefined;
}

export const ingress = defineGenerator({
  name: 'ingress',
  aliases: ['ing'],
  plural: 'ingresses',
  summary: 'Create an ingress with the specified name',
  usage: 'NAME --rule=host/path=service:port[,tls[=secret]]',
  example: "kubectl create ingress shop --class=nginx --rule='shop.example.com/*=web:80'",
  flags: {
    rule: { type: 'array', help: 'A rule: host/path=service:port[,tls[=secret]]. A path that ends in * is a prefix.' },
    class: { type: 'string', help: 'The IngressClass.' },
    'default-backend': { type: 'string', help: 'The service:port for requests that match no rule.' },
    annotation: { type: 'array', help: 'An annotation, as KEY=VALUE.' },
  },
  build({ flags }) {
    const fallback = flags['default-backend'];
    if (fallback === '' && flags.rule.length === 0)
      fail(
        'not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)',
      );
    const rules = flags.rule.map(ruleOf);
    const annotations = flags.annotation.map((text) =>
      text.includes('=') ? cut(text, '=') : fail(`annotation ${text} is invalid and should be in format key=[value]`),
    );
    if (fallback !== '' && fallback.split(':').length !== 2)
      fail('default-backend should be in format servicename:serviceport');
    const pathsOf = (host: string): readonly JsonMap[] =>
      rules.filter((rule) => rule.host === host).map(({ path }) => path);
    return {
      metadata: { annotations: Object.fromEntries(annotations) },
      spec: {
        ingressClassName: flags.class || undefined,
        defaultBackend: fallback === '' ? undefined : backendOf(fallback),
        rules: [...new Set(rules.map(({ host }) => host))].map((host) => ({ host, http: { paths: pathsOf(host) } })),
        tls: tlsOf(rules),
      },
    };
  },
});

function ruleOf(text: string): Rule {
  const [, host = '', path = '', backend, options] = /^([\w*.-]*)(\/[^=,]*)=([\w-]+:[\w-]+)(?:,(.*))?/.exec(text) ?? [];
  if (backend === undefined)
    return fail(`rule ${text} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`);
  const isPrefix = path.endsWith('*');
  return {
    host,
    path: {
      path: isPrefix ? path.slice(0, -1) : path,
      pathType: isPrefix ? 'Prefix' : 'Exact',
      backend: backendOf(backend),
    },
    secretName: options === undefined ? undefined : (cut(options, '=')[1] ?? ''),
  };
}

function backendOf(text: string): JsonMap {
  const [name, written = ''] = cut(text, ':');
  const port = intOrString(written);
  return { service: { name, port: typeof port === 'number' ? { number: port } : { name: port } } };
}

/** One entry for each Secret. The first rule of a host decides its Secret. */
function tlsOf(rules: readonly Rule[]): readonly JsonMap[] {
  const secured = rules.filter(({ secretName }) => secretName !== undefined);
  const firsts = secured.filter(({ host }, index) => secured.findIndex((other) => other.host === host) === index);
  return [...new Set(firsts.map(({ secretName }) => secretName))]
    .map((secretName) => ({
      secretName,
      hosts: firsts.filter((rule) => rule.secretName === secretName && rule.host !== '').map(({ host }) => host),
    }))
    .filter(({ secretName, hosts }) => secretName !== '' || hosts.length > 0);
}
