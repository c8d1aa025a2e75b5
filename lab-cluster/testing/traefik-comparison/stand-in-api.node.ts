// A stand-in for the API server, with the lists, watches and status updates that Traefik needs.
// A real API server cannot be used, because it rejects endpoints on the loopback interface.
import { createServer, type IncomingMessage, type Server } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { decodeProtobuf } from '../../components/apiserver/protobuf/decode-protobuf.ts';
import type { Manifest } from './situation.ts';

interface IngressWithStatus {
  readonly metadata: { readonly name: string };
  readonly status?: { readonly loadBalancer?: { readonly ingress?: readonly unknown[] } };
}

const KINDS: Readonly<Record<string, string>> = {
  ingresses: 'Ingress',
  ingressclasses: 'IngressClass',
  services: 'Service',
  endpointslices: 'EndpointSlice',
  secrets: 'Secret',
  nodes: 'Node',
};

/** The objects never change, so a watch stays silent. Each status that Traefik writes is put into `addresses`. */
export function standInApi(objects: readonly Manifest[], addresses: Map<string, readonly unknown[]>): Server {
  return createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://localhost');
    const [, apiVersion, namespace, resource = ''] =
      /^\/apis?\/(.*?v1)(?:\/namespaces\/([^/]+))?\/(\w+)/.exec(pathname) ?? [];
    const kind = KINDS[resource];
    response.writeHead(kind === undefined ? 404 : 200, { 'content-type': 'application/json' });
    if (request.method === 'PUT') {
      void ingressIn(request).then((ingress) => {
        addresses.set(ingress.metadata.name, ingress.status?.loadBalancer?.ingress ?? []);
        response.end(JSON.stringify(ingress));
      });
    } else if (searchParams.has('watch')) {
      response.flushHeaders();
    } else {
      const items = objects
        .filter((each) => each.kind === kind && (namespace === undefined || each.metadata.namespace === namespace))
        .filter((each) => isSelected(each, searchParams.get('labelSelector')));
      response.end(JSON.stringify({ apiVersion, kind: `${kind}List`, metadata: { resourceVersion: '1' }, items }));
    }
  });
}

async function ingressIn(request: IncomingMessage): Promise<IngressWithStatus> {
  const body = await buffer(request);
  if (request.headers['content-type'] === 'application/json') return JSON.parse(body.toString()) as IngressWithStatus;
  const decoded = decodeProtobuf(body);
  if (!decoded.ok) throw new Error(decoded.problem);
  return decoded.value as unknown as IngressWithStatus;
}

/** The selector must be one `KEY=VALUE` or `KEY!=VALUE`. */
function isSelected({ metadata }: Manifest, selector: string | null): boolean {
  if (selector === null) return true;
  const [key = '', value] = selector.split(/!?=/);
  return (metadata.labels?.[key] === value) !== selector.includes('!=');
}
