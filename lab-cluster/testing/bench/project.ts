// A repository of any size, and the reading of it.
import { readProject } from '../../manifests/project/read-project.ts';
import { diskFiles } from '../../manifests/sources/disk-files.node.ts';
import { chartFiles, configMapText, deploymentText, fluxText, type Texts } from '../fixtures/project-files.ts';

/** 20 files: source code, plain manifests, a chart, and two overlays of which Flux applies one. */
export function serviceFiles(name: string): Texts {
  const code = Array.from(
    { length: 8 },
    (_, index) => [`services/${name}/src/part${index}.js`, 'export {};\n'] as const,
  );
  return {
    ...Object.fromEntries(code),
    [`services/${name}/package.json`]: '{}',
    [`services/${name}/Dockerfile`]: 'FROM node:22\nEXPOSE 3000\n',
    [`services/${name}/k8s/worker.yaml`]: deploymentText(`${name}-worker`, `example.com/${name}-worker:\${TAG}`),
    [`services/${name}/k8s/settings.yaml`]: configMapText(name),
    ...chartFiles(
      `charts/${name}-cache`,
      deploymentText('{{ .Release.Name }}', '{{ .Values.image }}'),
      'image: redis\n',
    ),
    [`apps/${name}/base/web.yaml`]: deploymentText(name, `example.com/${name}:1`),
    [`apps/${name}/base/kustomization.yaml`]: 'resources: [web.yaml]\n',
    [`apps/${name}/dev/kustomization.yaml`]: 'resources: [../base]\n',
    [`apps/${name}/prod/kustomization.yaml`]: 'resources: [../base]\n',
    [`cluster/${name}.yaml`]: fluxText(name, `apps/${name}/prod`),
  };
}

/** Returns the number of applications. */
export function readRepository(folder: string): number {
  const project = readProject({ paths: [folder] }, diskFiles());
  project.images();
  return project.applications.length;
}
