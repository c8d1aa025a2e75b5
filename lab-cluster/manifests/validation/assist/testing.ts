// Helpers for the tests of this folder. In their texts, `‸` marks the cursor.
import { FileObjects } from './known-objects.ts';
import { noSurroundings, type Surroundings } from './surroundings.ts';

export { changed } from '../yaml-edits.ts';

export function marked(text: string): readonly [text: string, offset: number] {
  return [text.replace('‸', ''), text.indexOf('‸')];
}

/** The objects of a file of the workspace and of the cluster, both as YAML. */
export function surroundings({
  workspace = '',
  cluster = '',
}: {
  readonly workspace?: string;
  readonly cluster?: string;
}): Surroundings {
  return {
    ...noSurroundings,
    objects: (kinds) => [
      ...new FileObjects(workspace, 'file:///project/other.yaml').ofKinds(kinds),
      ...new FileObjects(cluster).ofKinds(kinds).map(({ object }) => ({ object })),
    ],
  };
}

/** `fields` follow the image of the pod's container. */
export function pod(fields: string): string {
  return `apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers:\n    - name: a\n      image: nginx\n${fields}`;
}

export function manifest(kind: string, name: string, fields = '', apiVersion = 'v1'): string {
  return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: ${name}\n${fields}\n`;
}

export function deployment(name: string, selector: string, labels = selector): string {
  const containers =
    '      containers:\n        - name: a\n          image: nginx\n          ports: [{ name: http, containerPort: 8080 }]';
  const spec = `spec:\n  selector:\n    matchLabels:\n      ${selector}\n  template:\n    metadata:\n      labels:\n        ${labels}\n    spec:\n${containers}`;
  return manifest('Deployment', name, spec, 'apps/v1');
}
