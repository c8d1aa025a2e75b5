// Tests references to ConfigMaps, Secrets, Services and claims, and their renaming. `‸` marks the cursor, and `«…»`
// what must change.
import { describe, expect, test } from 'vitest';
import { encodeBase64 } from '../../../base/text/base64.ts';
import { manifest, pod } from '../assist/testing.ts';
import { referencesAt, renamableAt } from './rename.ts';
import { expectation, renamed, searchIn, type Texts } from './testing.ts';

function expectRename(texts: Texts, left: readonly string[] = []): void {
  const { before, after } = expectation(texts, 'fresh');
  expect(renamed(before, 'fresh')).toEqual({ texts: after, left });
}

const together = (...documents: readonly string[]): string => documents.join('---\n');
const withEnv = (...pairs: readonly string[]): string =>
  pod(`      env:\n${pairs.map((pair) => `        - { name: ${pair.replace('=', ', value: "')}" }\n`).join('')}`);
const reader = (name: string): string => pod(`      envFrom: [{ secretRef: { name: ${name} } }]\n`);
const inNamespace = (namespace: string, text: string): string =>
  text.replace('metadata:\n', `metadata:\n  namespace: ${namespace}\n`);
const db = manifest('Service', '«d‸b»');

describe('the fields that refer to an object', () => {
  test('of a ConfigMap are variables and volumes, and not a key, volume or Secret of the same name', () => {
    const user = pod(`      envFrom: [{ configMapRef: { name: «web» } }, { secretRef: { name: web } }]
      env: [{ name: A, valueFrom: { configMapKeyRef: { name: «web», key: web } } }]
  volumes:
    - { name: web, configMap: { name: «web» } }
    - { name: all, projected: { sources: [{ configMap: { name: «web» } }] } }
`);
    expectRename({
      'map.yaml': manifest('ConfigMap', '«w‸eb»', '  labels: { app: web }'),
      'pod.yaml': user,
      's.yaml': manifest('Service', 'web'),
    });
  });

  test('of a Secret include certificates, annotations, pull secrets and the names in a Role', () => {
    const annotations = '  annotations:\n    nginx.ingress.kubernetes.io/auth-tls-secret: default/«tls»\n';
    expectRename({
      'ingress.yaml': manifest('Ingress', 'tls', `${annotations}spec: { tls: [{ secretName: «t‸ls» }] }`),
      'secret.yaml': manifest('Secret', '«tls»'),
      'account.yaml': manifest('ServiceAccount', 'tls', 'imagePullSecrets: [{ name: «tls» }]'),
      'role.yaml': manifest(
        'Role',
        'r',
        'rules: [{ resources: [secrets], resourceNames: [«tls»] }, { resources: [pods], resourceNames: [tls] }]',
      ),
    });
  });

  test('of a Service include backends, serviceName, subdomain and its own Endpoints', () => {
    const backend = '{ service: { name: «db», port: { name: db } } }';
    expectRename({
      'all.yaml': together(
        db,
        manifest('Endpoints', '«db»'),
        manifest(
          'Ingress',
          'db',
          `spec: { defaultBackend: ${backend}, rules: [{ host: db, http: { paths: [{ backend: ${backend} }] } }] }`,
        ),
        manifest(
          'GRPCRoute',
          'db',
          'spec: { rules: [{ backendRefs: [{ name: «db» }] }] }',
          'gateway.networking.k8s.io/v1',
        ),
        manifest(
          'StatefulSet',
          'db',
          'spec: { serviceName: «db», template: { spec: { subdomain: «db» } } }',
          'apps/v1',
        ),
        manifest('Service', 'alias', 'spec: { externalName: «db».default.svc.cluster.local }'),
      ),
    });
  });

  test('of a claim are claimName and the claimRef of a volume', () => {
    expectRename({
      'claim.yaml': manifest('PersistentVolumeClaim', '«da‸ta»'),
      'pod.yaml': pod('  volumes: [{ name: data, persistentVolumeClaim: { claimName: «data» } }]\n'),
      'volume.yaml': manifest('PersistentVolume', 'data', 'spec: { claimRef: { namespace: default, name: «data» } }'),
    });
  });

  test('are listed with the declaration, and without equal words', () => {
    const found = referencesAt(
      searchIn({ 'a.yaml': manifest('Service', 'db'), 'b.yaml': withEnv('USER=db', 'URL=http://d‸b:80') }),
    );
    expect(found).toEqual([
      { file: 'file:///project/a.yaml', line: 3, column: 8, text: 'db', isDeclaration: true },
      { file: 'file:///project/b.yaml', line: 10, column: 38, text: 'db', isDeclaration: false },
    ]);
  });
});

describe('the host name of a Service', () => {
  test.each([
    'DB_HOST=«db»',
    'ADDR=«db»:5432',
    'URL=postgres://db:db@«db»:5432/db',
    'BROKERS=«db»:9092,«db».default:9092',
    'SEEDS=db-0.«db».default.svc.cluster.local',
    'CONNECTION=Server=«db»;Database=shop',
    'PEERS=$(POD_NAME).«db».$(POD_NAMESPACE).svc',
    'OTHER=http://db.example.com/ my-db:80',
  ])('changes in the variable %s', (pair) => expectRename({ 'db.yaml': db, 'pod.yaml': withEnv(pair) }));

  test.each([
    "command: [sh, -c, 'until nc -z «db» 5432; do sleep 1; done']",
    'command: [pg_isready, -h, «db»]',
    'args: [--db-host, «db», --upstream=http://«db»/]',
  ])('changes in %s', (line) => expectRename({ 'db.yaml': db, 'pod.yaml': pod(`      ${line}\n`) }));

  test('changes before a number only if that is a port of the Service', () => {
    const service = manifest('Service', '«d‸b»', 'spec: { ports: [{ port: 5432 }] }');
    expectRename(
      {
        'db.yaml': service,
        'pod.yaml': withEnv('STORE=«db»:5432', 'BASIC_AUTH=db:12345', 'SETUP=chown -R db:999 /data'),
      },
      ['pod.yaml:11 word', 'pod.yaml:12 word'],
    );
  });

  test('changes in a ConfigMap that no pod reads', () => {
    const data =
      'data:\n  DB_HOST: «db»\n  app.ini: |\n    database.host=«db»\n  nginx.conf: |\n    upstream all { server «db»; }\n    proxy_pass http://«db»;';
    expectRename({ 'db.yaml': db, 'map.yaml': manifest('ConfigMap', 'unread', data) });
  });

  test('changes inside base64, and in the variables that Kubernetes derives from it', () => {
    const files = (name: string, prefix: string) => ({
      'secret.yaml': manifest('Secret', 's', `data:\n  url: ${encodeBase64(`redis://:db@${name}:6379`)}`),
      'pod.yaml': withEnv(`TARGET=$(${prefix}_SERVICE_HOST)`),
    });
    expect(renamed({ ...files('db', 'DB'), 'db.yaml': manifest('Service', 'd‸b') }, 'my-cache').texts).toMatchObject(
      files('my-cache', 'MY_CACHE'),
    );
  });

  test('stays where the word may mean something else, and the rename says so', () => {
    const nginx = 'data:\n  conf: |\n    upstream db { server «db»:80; }\n    proxy_pass http://db;';
    expectRename(
      {
        'db.yaml': db,
        'pod.yaml': withEnv('DB_USER=db', 'IMAGE=db:16'),
        'map.yaml': manifest('ConfigMap', 'm', nginx),
      },
      ['map.yaml:7 word', 'map.yaml:8 word', 'pod.yaml:10 word', 'pod.yaml:11 word'],
    );
  });
});

describe('the limits of a rename', () => {
  const secret = manifest('Secret', '«d‸b»');

  test('it stays in the namespace, but follows a full host name from another one', () => {
    expectRename({
      'db.yaml': inNamespace('shop', db),
      'own.yaml': inNamespace('shop', withEnv('DB_HOST=«db»')),
      'other.yaml': inNamespace('blog', withEnv('DB_HOST=db', 'SHOP_HOST=«db».shop')),
    });
  });

  test('it reports a manifest that names no namespace, if the object names one', () => {
    expectRename({ 'db.yaml': inNamespace('shop', secret), 'pod.yaml': reader('db') }, ['pod.yaml:9 namespace']);
  });

  test('it leaves another folder or file that has its own object of that name', () => {
    const other = { 'blog/secret.yaml': manifest('Secret', 'db'), 'blog/pod.yaml': reader('db') };
    expectRename({ 'shop/secrets/db.yaml': secret, 'shop/pod.yaml': reader('«db»'), ...other });
    expectRename(
      {
        'shop.yaml': together(secret, reader('«db»')),
        'blog.yaml': together(...Object.values(other)),
        'job.yaml': reader('db'),
      },
      ['job.yaml:9 application'],
    );
  });

  test('it leaves an application in the same folder whose object has a file of its own', () => {
    expectRename({
      'shop.yaml': together(secret, reader('«db»')),
      'blog.yaml': reader('db'),
      'blog-secret.yaml': manifest('Secret', 'db'),
    });
  });

  test('it follows into a neighbouring folder only if the two belong together', () => {
    const database = together(secret, manifest('Service', 'postgres'), reader('«db»'));
    const api = together(reader('«db»'), withEnv('DB_HOST=postgres'));
    expectRename(
      {
        'k8s/db/all.yaml': database,
        'k8s/api/all.yaml': api,
        'k8s/blog/pod.yaml': reader('db'),
        'far/away/pod.yaml': reader('db'),
      },
      ['far/away/pod.yaml:9 application', 'k8s/blog/pod.yaml:9 application'],
    );
  });

  test('it changes all versions of an object in one folder', () => {
    expectRename({
      'secret.yaml': secret,
      'secret.example.yaml': manifest('Secret', '«db»'),
      'pod.yaml': reader('«db»'),
    });
  });

  test('it follows the bases, patches and generators of kustomizations, and not into another one', () => {
    expectRename({
      'base/kustomization.yaml': 'resources: [pod.yaml]\n',
      'base/pod.yaml': reader('«db»'),
      'overlays/dev/kustomization.yaml':
        'namespace: dev\nresources: [../../base]\nsecretGenerator: [{ name: «d‸b» }]\n',
      'overlays/prod/kustomization.yaml': `namespace: prod\nresources: [../../base, secret.yaml]
patches: [{ path: patch.yaml, target: { kind: Secret, name: «db» } }]\n`,
      'overlays/prod/secret.yaml': manifest('Secret', '«db»'),
      'overlays/prod/patch.yaml': manifest('Secret', '«db»'),
      'blog/kustomization.yaml': 'namespace: blog\nresources: [pod.yaml]\n',
      'blog/pod.yaml': reader('db'),
    });
  });

  test('it changes only the references if no file declares the object', () => {
    expectRename({ 'shop/a.yaml': reader('«d‸b»'), 'shop/b.yaml': reader('«db»'), 'blog/a.yaml': reader('db') });
  });

  test('it reports a document with a syntax error, and a file that SOPS has encrypted', () => {
    const encrypted = `${reader('db')}# ENC[AES256_GCM,data:x]\n`;
    expectRename({ 'db.yaml': secret, 'broken.yaml': reader('db ]'), 'sops.yaml': encrypted }, [
      'broken.yaml:9 unreadable',
      'sops.yaml:9 encrypted',
    ]);
  });
});

describe('the new name', () => {
  test('keeps quotes, comments and CRLF', () => {
    const text = together(manifest('Secret', '"«d‸b»" # db'), reader("'«db»'"), reader('«db»'));
    expectRename({ 'all.yaml': text.replaceAll('\n', '\r\n') });
  });

  test('gets quotes if YAML would read it as something else', () => {
    expect(renamed({ 'a.yaml': manifest('Secret', 'd‸b') }, 'no').texts).toEqual({
      'a.yaml': manifest('Secret', '"no"'),
    });
  });

  test('is rejected in the words of Kubernetes if it is invalid or taken', () => {
    const files = {
      'a.yaml': manifest('Service', 'd‸b'),
      'b.yaml': manifest('Service', 'web'),
      'other/c.yaml': inNamespace('x', manifest('Service', 'free')),
    };
    expect(() => renamed(files, 'a.b')).toThrow(
      /^The Service "a.b" is invalid: metadata.name: Invalid value: "a.b": .*label/,
    );
    expect(() => renamed(files, 'web')).toThrow('services "web" already exists');
    expect(renamed(files, 'free').texts['a.yaml']).toContain('name: free');
  });

  test('is rejected if an anchor would carry it into another field', () => {
    expect(() => renamed({ 'a.yaml': manifest('Service', '&n d‸b', 'spec: { selector: { app: *n } }') }, 'x')).toThrow(
      'YAML anchor',
    );
  });

  test('is asked for only on the name of one of the four kinds', () => {
    expect(renamableAt(searchIn({ 'a.yaml': withEnv('URL=http://d‸b:80') }))).toMatchObject({ name: 'db', text: 'db' });
    expect(renamableAt(searchIn({ 'a.yaml': manifest('Deployment', 'w‸eb', '', 'apps/v1') }))).toHaveProperty(
      'problem',
    );
  });
});
