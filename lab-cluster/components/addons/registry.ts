// All add-ons of a new cluster, one line each. They are installed in this order.
import type { Release } from '../../api/shared/releases/release.ts';
import type { Addon } from './addon.ts';
import { coredns } from './coredns.ts';
import { kubeProxy } from './kube-proxy.ts';
import { metricsServer } from './metrics-server.ts';

export const addons = (release: Release): readonly Addon[] => [kubeProxy(release), coredns(release), metricsServer];
