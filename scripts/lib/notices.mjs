// Writes THIRD-PARTY-NOTICES.md: the npm packages whose code esbuild has put into the bundles, and the data and samples
// of other projects.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './paths.mjs';

/** Material that no metafile lists: the part of kubelab, and its source. All of it is under Apache-2.0. */
const MATERIAL = [
  [
    'The descriptions of types and fields (`dist/api/descriptions.json`)',
    'Kubernetes, copyright The Kubernetes Authors. Taken from the npm packages `@kubernetes/client-node`, `kubernetes-models` and `kubernetes-types`',
  ],
  [
    'The names, types, order and protobuf numbers of fields (`go-types.json`, in the bundles)',
    'Kubernetes, copyright The Kubernetes Authors. Generated from its Go types',
  ],
  [
    'The schemas of common custom kinds (`dist/api/known-kinds.cjs`)',
    'The Gateway API, cert-manager, the Prometheus Operator, Argo, Flux, External Secrets, Sealed Secrets, Istio and KEDA, copyright their authors. Those of Traefik are under the MIT licence, copyright Containous SAS and Traefik Labs. Generated from the npm packages `@kubernetes-models/*`, whose MIT licence is that of `kubernetes-models` below',
  ],
  [
    'Messages, default roles and other built-in objects of the simulated cluster',
    'Kubernetes, copyright The Kubernetes Authors',
  ],
  ['Messages and the API of the simulated etcd', 'etcd, copyright The etcd Authors'],
  [
    'Messages, flags and rules of the simulated helm, and the chart of `helm create`',
    'Helm, copyright The Helm Authors',
  ],
  ['Messages and cost rules of CEL', 'cel-go, copyright Google LLC'],
  ['The decoder in the package `brotli`, which unpacks `kubelab.html`', 'Brotli, copyright 2013 Google Inc.'],
  [
    '`walkthroughs/samples/gateway-api/crds.yaml`',
    'The Gateway API, copyright The Kubernetes Authors. It has their fields, defaults and messages, in a shorter form',
  ],
  ['`walkthroughs/samples/ingress-nginx.yaml`', 'ingress-nginx, copyright The Kubernetes Authors. Shortened'],
  ['`walkthroughs/samples/own-machines/metallb.yaml`', 'MetalLB, copyright its authors. Shortened'],
  [
    '`walkthroughs/samples/own-machines/local-path-storage.yaml`',
    "Rancher's Local Path Provisioner, copyright its authors. Shortened",
  ],
];

/**
 * The folders of the packages that have code in a bundle. A package whose code was removed as unused does not count.
 */
export function bundledPackages(metafile) {
  const inputs = Object.values(metafile.outputs).flatMap((output) => Object.entries(output.inputs));
  return inputs.flatMap(
    ([file, { bytesInOutput }]) => (bytesInOutput > 0 && /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)) || [],
  );
}

/** Leaves an up-to-date file untouched. */
export function writeNotices(folders) {
  const file = path.join(root, 'THIRD-PARTY-NOTICES.md');
  // The bundles have data from this family of packages, but none of its code.
  const text = noticesText([...folders, 'node_modules/kubernetes-models'].map((folder) => path.resolve(root, folder)));
  if (!existsSync(file) || readText(file) !== text) writeFileSync(file, text);
}

/** Throws an error for a package without a licence text. */
export function noticesText(folders) {
  const byId = new Map(
    [...new Set(folders)].map(readPackage).map((found) => [`${found.name} ${found.version}`, found]),
  );
  const packages = [...byId.keys()].sort().map((id) => byId.get(id));
  return `# Third-party notices

The extension, the page and the command \`kubelab\` contain the following work of others. \`npm run build\` generates this file from the bundles.

## Data and samples

These parts are under the Apache License 2.0, whose text is in the file LICENSE.

| part | source |
|---|---|
${MATERIAL.map((row) => `| ${row.join(' | ')} |`).join('\n')}

Templates follow the names, behaviour and messages of two more projects:

| part | source |
|---|---|
| The functions of Helm's templates | Sprig, copyright Masterminds, under the MIT licence |
| The template language of helm, kubectl and docker | Go's package \`text/template\`, copyright The Go Authors, under the BSD-3-Clause licence |

The simulated programs print messages and default pages like those of the real ones, such as nginx and busybox. \`walkthroughs/samples/README.md\` names the articles whose short examples are among the samples.

## Packages

| package | version | licence |
|---|---|---|
${packages.map(({ name, version, license }) => `| ${name} | ${version} | ${license} |`).join('\n')}
${packages.map(({ name, version, text }) => `\n### ${name} ${version}\n\n\`\`\`\`text\n${text}\n\`\`\`\`\n`).join('')}`;
}

function readPackage(folder) {
  const { name, version, license, author } = JSON.parse(readText(path.join(folder, 'package.json')));
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice)/i.test(file));
  const texts = files.sort().map((file) => readText(path.join(folder, file)));
  if (texts.length === 0 && license === 'MIT' && author !== undefined)
    texts.push(mitText(folder, author.name ?? author));
  if (typeof license !== 'string' || texts.length === 0)
    throw new Error(`${name} ${version} is bundled, but has no licence text or name.`);
  // Where a package offers a choice, we take our own licence.
  const chosen = /^\(\S+ OR Apache-2\.0\)$/.test(license) ? 'Apache-2.0' : license;
  return { name, version, license: chosen, text: texts.map((text) => text.trimEnd()).join('\n\n') };
}

/**
 * Some packages name the MIT licence without its text. Their README or their author gives the holder of the copyright.
 */
function mitText(folder, author) {
  const readme = path.join(folder, 'README.md');
  const copyright = (existsSync(readme) && /^Copyright .*/m.exec(readText(readme))?.[0]) || `Copyright (c) ${author}`;
  return `MIT License\n\n${copyright}\n\n${readText(path.join(root, 'scripts/lib/mit-licence.txt'))}`;
}

function readText(file) {
  return readFileSync(file, 'utf8').replaceAll('\r\n', '\n');
}
