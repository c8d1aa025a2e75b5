// The entry of the bundle with minikube and kind.
import { nodeRows, runDocker } from './docker-nodes.ts';
import { runKind } from './kind.ts';
import { runMinikube } from './minikube/minikube.ts';

export const programs = { minikube: runMinikube, kind: runKind, docker: runDocker, nodeRows };
