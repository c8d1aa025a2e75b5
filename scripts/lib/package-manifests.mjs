// Derives the package.json of each package from that of the checkout, which has the fields of both and those for
// development.
import { repositoryFields } from './details-page.mjs';

const COMMON = ['name', 'version', 'license', 'type'];
const OF_EXTENSION =
  `displayName description publisher categories keywords icon main browser activationEvents contributes
capabilities`.split(/\s/);

const pick = (manifest, names) => Object.fromEntries(names.map((name) => [name, manifest[name]]));

export function extensionManifest(manifest, publicUrl) {
  // VS Code brings its own Node.
  const engines = { vscode: manifest.engines.vscode };
  return { ...pick(manifest, [...COMMON, ...OF_EXTENSION]), engines, ...repositoryFields(publicUrl) };
}

export function commandManifest(manifest, publicUrl) {
  return {
    ...pick(manifest, [...COMMON, 'types', 'exports']),
    description:
      'Check and try Kubernetes manifests, Helm charts and Kustomize overlays on a simulated cluster. Needs no Docker.',
    keywords: ['kubernetes', 'k8s', 'kubectl', 'helm', 'kustomize', 'cli', 'lint', 'testing', 'simulation'],
    engines: { node: manifest.engines.node },
    main: manifest.exports['.'].default,
    bin: { kubelab: 'dist/serve/kubelab.cjs' },
    ...repositoryFields(publicUrl),
  };
}
