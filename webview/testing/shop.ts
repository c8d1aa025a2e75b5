// A small application for tests of the Application tab: web calls db, and mailer stands alone.
import { runningDiagramOf } from '../../lab-cluster/manifests/application/diagram/testing.ts';
import type { Diagram, Problem, Traffic } from '../../lab-cluster/pictures/diagram-types.ts';
import { lineKey } from '../../lab-cluster/pictures/line-key.ts';
import type { ClusterPicture } from '../../lab-cluster/index.ts';
import type { Scene } from '../dev/scene.ts';
import { withPicture } from './open-view.ts';
import { loop, smallScene } from './pictures.ts';

const deployment = (name: string, env = '[]') => `
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name}, namespace: shop }
spec:
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: main, image: 'nginx:1.27', ports: [{ containerPort: 80 }], env: ${env} }] }
`;

export function shopYaml(selector = 'db'): string {
  const service = `
apiVersion: v1
kind: Service
metadata: { name: db, namespace: shop }
spec: { selector: { app: ${selector} }, ports: [{ port: 80 }] }
`;
  return [
    deployment('web', "[{ name: DB_URL, value: 'http://db' }]"),
    deployment('db'),
    deployment('mailer'),
    service,
  ].join('---');
}

export const shop = runningDiagramOf(shopYaml());
/** The selector of Service db is misspelt. */
export const brokenShop = runningDiagramOf(shopYaml('bd'));
export const DB = 'services/shop/db';

export function callsToDb(total: number, failed: number): Traffic {
  return {
    [lineKey('deployments/shop/web', DB)]: {
      total,
      failed,
      perSecond: total / 60,
      failure: failed === 0 ? '' : 'refused',
    },
  };
}

export function shopScene(
  diagram: Diagram,
  traffic: Traffic = {},
  part: Partial<ClusterPicture> = {},
): Scene & { readonly live: ClusterPicture } {
  const loops = ['web', 'db', 'mailer'].map((name) => loop(name, 1, 1));
  const scene = withPicture(
    { ...smallScene, episode: undefined },
    { loops, problems: diagram.problems.map(rowOf), ...part },
  );
  return { ...scene, application: { diagram, traffic } };
}

export function rowOf({ object, path, sentence, repair }: Problem): NonNullable<ClusterPicture['problems']>[number] {
  const [, title = '', state = '', because = ''] = /^(\S+ \S+) (.*?): (.*)\.$/.exec(sentence) ?? [];
  return { object, path, title, state, because, repair, mistake: 'observed', isNew: false };
}
