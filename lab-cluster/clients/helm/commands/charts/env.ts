// `helm env`: prints the settings that helm takes from its environment.
import { defineHelmCommand } from '../../cli/command.ts';
import type { HelmContext } from '../../cli/context.ts';
import { helmFolder, indexFolder, repositoriesPath } from '../../repository/repositories-file.ts';

export const env = defineHelmCommand({
  name: 'env',
  summary: 'Print the folders and settings of helm, or the value of one',
  argumentCount: [0, 1],
  completes: ['nothing'],
  *run(ctx, { args: [name] }) {
    const settings = new Map(
      Object.entries(settingsOf(ctx)).map(([key, value]) => [key === 'KUBECONFIG' ? key : `HELM_${key}`, value]),
    );
    yield* ctx.print(
      name === undefined
        ? [...settings].map(([key, value]) => `${key}="${value}"\n`).join('')
        : `${settings.get(name) ?? ''}\n`,
    );
  },
});

function settingsOf(ctx: HelmContext): Readonly<Record<string, string>> {
  const { globals } = ctx;
  const [cache, config, data] = [helmFolder(ctx, 'CACHE'), helmFolder(ctx, 'CONFIG'), helmFolder(ctx, 'DATA')];
  const variable = (name: string, fallback = ''): string => ctx.variable(`HELM_${name}`) || fallback;
  return {
    BIN: 'helm',
    BURST_LIMIT: String(globals['burst-limit']),
    CACHE_HOME: cache,
    CONFIG_HOME: config,
    CONTENT_CACHE: variable('CONTENT_CACHE', `${cache}/content`),
    DATA_HOME: data,
    DEBUG: String(globals.debug),
    KUBEAPISERVER: globals['kube-apiserver'] || variable('KUBEAPISERVER'),
    KUBEASGROUPS: globals['kube-as-group'].join(),
    KUBEASUSER: globals['kube-as-user'] || variable('KUBEASUSER'),
    KUBECAFILE: globals['kube-ca-file'] || variable('KUBECAFILE'),
    KUBECONTEXT: globals['kube-context'] || variable('KUBECONTEXT'),
    KUBEINSECURE_SKIP_TLS_VERIFY: String(globals['kube-insecure-skip-tls-verify']),
    KUBETLS_SERVER_NAME: globals['kube-tls-server-name'] || variable('KUBETLS_SERVER_NAME'),
    KUBETOKEN: globals['kube-token'] || variable('KUBETOKEN'),
    MAX_HISTORY: variable('MAX_HISTORY', '10'),
    NAMESPACE: ctx.kube.namespace,
    PLUGINS: variable('PLUGINS', `${data}/plugins`),
    QPS: (Number(globals.qps) || 0).toFixed(2),
    REGISTRY_CONFIG: variable('REGISTRY_CONFIG', `${config}/registry/config.json`),
    REPOSITORY_CACHE: indexFolder(ctx),
    REPOSITORY_CONFIG: repositoriesPath(ctx),
    ...(globals.kubeconfig && { KUBECONFIG: globals.kubeconfig }),
  };
}
