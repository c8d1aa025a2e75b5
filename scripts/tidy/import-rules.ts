// The layers of the lab, and what each folder may import. Tests and their helpers may import everything.

/** The folders of `lab-cluster/`, from the lowest to the highest. */
export const LAYERS: readonly string[] = [
  'base',
  'unix',
  'api',
  'migrations',
  'components',
  'clients',
  'pictures',
  'manifests',
  'explain',
  'cluster',
  'features',
  'host',
  'cli',
];

export interface ImportRule {
  /** Folders or files of this repository that may be imported, besides the folder itself. */
  readonly ours: readonly string[];
  /** Further files that may be imported, wherever they are. */
  readonly matching?: RegExp;
  /** Parts of `ours` that may not be imported. */
  readonly except?: readonly string[];
  /** Folders or files of which only types may be imported. */
  readonly types?: readonly string[];
  readonly packages: readonly string[];
}

const lab = (...paths: readonly string[]): readonly string[] => paths.map((path) => `lab-cluster/${path}`);

/** Packages that need nothing of Node or a browser. */
const pure = ['yaml', 'sorted-btree', 'pure-rand', 're2js'];

/** A component reaches the others through the API server, with the client. */
const component = (...more: readonly string[]): ImportRule => ({
  ours: lab('base', 'api', 'components/client', ...more),
  packages: pure,
});

/** The layers that work without a cluster. The command and the extension use them directly. */
const clientSide = ['clients', 'pictures', 'manifests'];
const belowCluster = ['base', 'unix', 'api', 'components', ...clientSide, 'explain', 'migrations'];
const feature = (...more: readonly string[]): ImportRule => ({
  ours: lab(...belowCluster, 'cluster', ...more),
  packages: pure,
});

const belowHost = [...belowCluster, 'cluster', 'features', 'index.ts'];

/** The most specific entry applies. */
export const importRules: Readonly<Record<string, ImportRule>> = {
  'lab-cluster/base': { ours: [], packages: pure },
  'lab-cluster/base/x509/p256.ts': { ours: lab('base'), packages: ['@noble/curves'] },
  'lab-cluster/base/text/user-pattern.ts': { ours: [], packages: ['re2js'] },
  'lab-cluster/base/text/toml.ts': { ours: [], packages: ['smol-toml'] },
  'lab-cluster/base/text': { ours: [], packages: ['@noble/hashes', '@scure/base', 'diff'] },

  // What runs in containers knows nothing of Kubernetes.
  'lab-cluster/unix': { ours: lab('base'), packages: pure },
  'lab-cluster/unix/compress': { ours: lab('base', 'unix/program.ts'), packages: ['fflate'] },
  'lab-cluster/unix/shell-parser.ts': { ours: [], packages: ['unbash'] },
  'lab-cluster/unix/shell': { ours: lab('base', 'unix'), packages: [...pure, 'unbash'] },
  'lab-cluster/unix/servers/traefik/rules/configuration.ts': { ours: lab('base', 'unix'), packages: ['yaml'] },
  'lab-cluster/unix/yq': { ours: lab('base', 'unix'), packages: [...pure, 'yaml'] },

  'lab-cluster/api': { ours: lab('base'), packages: pure },
  // Shared code may use the definition of a kind, but no particular kind.
  'lab-cluster/api/shared': { ours: lab('base', 'api/kind.ts', 'api/generated'), packages: pure },
  'lab-cluster/api/cel': { ours: lab('base', 'api/shared'), packages: pure },

  'lab-cluster/components/addons': { ours: lab('base', 'api'), packages: pure },
  'lab-cluster/components/apiserver': { ours: lab('base', 'api', 'components/etcd'), packages: pure },
  // It tries out where the scheduler would put pods, and orders machines from the provider.
  'lab-cluster/components/autoscaler': component('components/scheduler', 'components/cloud'),
  'lab-cluster/components/client': component(),
  'lab-cluster/components/cloud': component(),
  // It reads the flags and files of the four programs in static pods, and turns them into their options.
  'lab-cluster/components/control-plane': component(
    'unix',
    'components/apiserver',
    'components/controllers',
    'components/scheduler',
    'components/node',
    'components/kubeadm/pki',
  ),
  'lab-cluster/components/controllers': component(),
  'lab-cluster/components/etcd': { ours: lab('base'), packages: pure },
  'lab-cluster/components/etcd/raft': { ours: lab('base/sim/invariant.ts'), packages: pure },
  // Translates etcd's public API for the members. It decodes Kubernetes' objects as the API server does.
  'lab-cluster/components/etcd-api': {
    ours: lab('base', 'unix', 'api', 'components/etcd', 'components/apiserver'),
    packages: [],
  },
  // It installs a node, and adds and removes members of etcd.
  'lab-cluster/components/kubeadm': component('unix', 'components/node', 'components/addons', 'components/etcd'),
  'lab-cluster/components/network': component('unix'),
  // The simulated internet serves the objects of an add-on as a manifest.
  'lab-cluster/components/network/downloads': component('unix', 'components/addons', 'components/network/generated'),
  // The files of a database can be migrated only when its server starts.
  'lab-cluster/components/node': component(
    'unix',
    'migrations/data-folders.ts',
    'components/operators',
    'components/control-plane/load-control-plane.ts',
    'components/etcd-api/load-etcd-api.ts',
    'components/kubeadm/load-kubeadm.ts',
    'components/kubeadm/pki/cluster-pki.ts',
  ),
  'lab-cluster/components/operators': component(),
  'lab-cluster/components/scheduler': component(),

  // The model of an application reads image files and the rules of the ingress controllers, and nothing else of the
  // components.
  'lab-cluster/manifests/application': {
    ours: lab(
      'base',
      'api',
      'components/node/images',
      'unix/servers/ingress/rules',
      'unix/servers/traefik/rules',
      'unix/servers/option-values.ts',
      'unix/load-shell-parser.ts',
      'clients/kubectl/values.ts',
      'pictures',
    ),
    types: lab('unix/network.ts', 'unix/unsimulated.ts'),
    packages: ['yaml', 'unbash'],
  },
  // The cluster view and `kubelab draw` share it.
  'lab-cluster/pictures': { ours: lab('base/text'), types: lab('base/causes'), packages: [] },
  // Go's templates, for kubectl and helm.
  'lab-cluster/clients/go-template': { ours: lab('base'), packages: [] },
  'lab-cluster/clients/rendering': { ours: lab('base'), packages: [] },
  // For dry runs, kubectl applies patches as the server does. It reads URLs from the simulated internet.
  'lab-cluster/clients/kubectl': component(
    'unix',
    'clients/go-template',
    'clients/rendering',
    'clients/helm/load-helm.ts',
    'components/apiserver/patch',
    'components/network/downloads/load-downloads.ts',
  ),
  // It reaches the API server as kubectl does.
  'lab-cluster/clients/helm': component('unix', 'clients/kubectl', 'clients/go-template', 'clients/rendering'),
  // Only templates need SHA-512, scrypt, AES and bcrypt, so base/text/ does not load them.
  'lab-cluster/clients/helm/functions': {
    ours: lab('base', 'api', 'clients/go-template', 'clients/helm/values'),
    packages: ['re2js', '@noble/hashes', '@noble/ciphers', 'bcryptjs'],
  },
  // A container on the computer has the same files and programs as one on a node.
  'lab-cluster/clients/docker': {
    ours: lab('base', 'unix', 'api', 'components/node', 'clients/go-template'),
    packages: ['dockerfile-ast', 'dockerfile-ast/lib/util.js'],
  },
  // Its sessions are those of `kubectl exec`.
  'lab-cluster/clients/ssh': component('unix', 'clients/kubectl'),
  'lab-cluster/manifests/validation': {
    ours: lab('base', 'api', 'manifests/application', 'pictures', 'clients/kubectl', 'clients/rendering'),
    packages: ['yaml'],
  },
  'lab-cluster/manifests/validation/manifest-file.node.ts': {
    ours: lab('base/text', 'manifests/validation'),
    packages: ['node:*'],
  },
  'lab-cluster/manifests/fields': {
    ours: lab('base', 'api', 'manifests/application', 'manifests/validation', 'pictures', 'clients/kubectl'),
    packages: ['yaml'],
  },
  'lab-cluster/manifests/project': {
    ours: lab('base', 'api', 'components/node/images', 'migrations', ...clientSide),
    packages: ['yaml', 'ignore'],
  },
  'lab-cluster/manifests/sources': { ours: lab('base', 'api', ...clientSide), packages: ['yaml'] },
  'lab-cluster/manifests/sources/git': { ours: lab('base/text', ...clientSide), packages: ['node:*'] },
  'lab-cluster/manifests/sources/disk-files.node.ts': { ours: lab(...clientSide), packages: ['node:*'] },

  // Migrations are pure functions of plain data. The code that reads saved data calls them.
  'lab-cluster/migrations': { ours: lab('base', 'unix', 'api'), packages: pure },

  'lab-cluster/cluster': { ours: lab(...belowCluster), packages: pure },
  // Explanations are pure functions of objects and spans. Of a component, they use the decisions with their words, and
  // a few pure readers.
  'lab-cluster/explain': {
    ours: [
      ...lab('base', 'api', 'manifests/application', 'pictures', 'clients/kubectl/revisions.ts'),
      ...lab('components/apiserver/authz/pod-references.ts', 'components/etcd/seals.ts'),
      ...lab('components/apiserver/authz/permission.ts', 'components/apiserver/status-messages.ts'),
      ...lab('components/apiserver/authz/covers.ts', 'components/apiserver/authz/subject-index.ts'),
      ...lab('components/network/policy/peer-matches.ts', 'components/network/policy/policy-rules.ts'),
      ...lab('components/network/current-failures.ts', 'components/node/images/databases.ts'),
      ...['dns', 'dns-records', 'name-servers', 'policy/policy-state'].map(
        (name) => `lab-cluster/components/network/${name}.ts`,
      ),
      // The box of a workload draws limits, names and waits by the controllers' own arithmetic.
      ...[
        'cron-job/cron-job-due',
        'daemonset/daemonset-limits',
        'daemonset/daemonset-nodes',
        'deployment/deployment-math',
        'job/job-backoff',
        'job/job-pods',
        'statefulset/statefulset-pods',
      ].map((name) => `lab-cluster/components/controllers/${name}.ts`),
    ],
    matching: /^lab-cluster\/components\/.*(?:decisions|-words)\.ts$/,
    types: lab('components', 'unix/network.ts'),
    packages: pure,
  },

  'lab-cluster/features/cluster-commands': {
    ours: lab(
      'base',
      'api',
      'clients/kubectl',
      'clients/rendering/rendering.ts',
      'pictures',
      'explain/view-model/architecture',
      'features/runner/result/result.ts',
      'manifests/project/delivery/delivery-types.ts',
    ),
    types: lab('components', 'explain', 'cluster', 'manifests/sources/application-files.ts'),
    packages: [],
  },
  'lab-cluster/features/computer': feature(
    'features/cluster-commands',
    'features/manual',
    'features/rehearsal/load-rehearsal.ts',
    'features/rehearsal/rehearsal-types.ts',
    'features/runner/result/result.ts',
    'features/try/load-try.ts',
    'features/what-if/load-what-if.ts',
    'features/what-if/experiment.ts',
  ),
  'lab-cluster/features/course': feature('features/paths/milestone-chain.ts', 'features/computer'),
  'lab-cluster/features/course/milestone': feature(
    'features/computer',
    'features/course',
    'features/rehearsal',
    'features/runner',
  ),
  'lab-cluster/features/exam': feature('features/computer', 'features/course', 'features/hand-in/record'),
  'lab-cluster/features/hand-in': feature('features/paths', 'features/computer', 'features/course', 'features/exam'),
  'lab-cluster/features/hand-in/class/zip-entries.ts': { ours: [], packages: ['@zip.js/zip.js'] },
  'lab-cluster/features/review': feature('features/computer', 'features/course', 'features/exam', 'features/hand-in'),
  'lab-cluster/features/paths': feature('features/course', 'features/exam'),
  'lab-cluster/features/rehearsal': feature('features/change', 'features/runner'),
  'lab-cluster/features/small-cluster': feature('features/computer'),
  'lab-cluster/features/forecast': feature(),
  'lab-cluster/features/change': feature('features/try', 'features/runner', 'features/forecast'),
  'lab-cluster/features/try': feature('features/runner'),
  'lab-cluster/features/runner': feature(),
  'lab-cluster/features/links': feature('features/computer'),
  'lab-cluster/features/what-if': feature(
    'features/runner',
    'features/rehearsal/variations.ts',
    'features/forecast/changed-fields.ts',
  ),
  'lab-cluster/features/debug': feature(),
  'lab-cluster/features/manual': { ours: [], packages: ['minisearch', 'stemmer'] },

  'lab-cluster/index.ts': { ours: lab(...belowHost), packages: [] },

  // The host also runs in browsers, so only one of its folders knows Node.
  'lab-cluster/host': { ours: lab(...belowHost), except: lab('host/node'), packages: [] },
  // It knows no cluster, and gets its network from its caller.
  'lab-cluster/host/downloads': {
    ours: lab('base/text', 'migrations'),
    types: lab('unix/download-types.ts'),
    packages: [],
  },
  'lab-cluster/host/node': {
    ours: lab(
      'base',
      'migrations',
      'index.ts',
      'host',
      'manifests/sources/disk-files.node.ts',
      'manifests/sources/git',
    ),
    packages: ['node:*', 'yaml'],
  },
  'lab-cluster/host/node/https/streams/websocket-frames.ts': { ours: [], packages: ['node:*', 'ws'] },
  'lab-cluster/host/node/grpc': {
    ours: lab('base', 'migrations', 'index.ts', 'host', 'components/etcd-api'),
    packages: ['node:*', '@grpc/grpc-js'],
  },

  // The command uses the host directly, without a worker.
  'lab-cluster/cli': {
    ours: lab(
      'base',
      'migrations',
      'index.ts',
      'host',
      ...clientSide,
      'features/runner/result/result.ts',
      'features/cluster-commands',
      'features/manual',
      'components/etcd-api',
    ),
    packages: ['node:*', 'yaml'],
  },
  // It reads the paths of a teacher.
  'lab-cluster/cli/page': {
    ours: lab('base', 'migrations', 'index.ts', 'host', ...clientSide, 'cli', 'features/paths', 'features/manual'),
    packages: ['node:*'],
  },
  'lab-cluster/cli/class': {
    ours: lab('base', 'migrations', 'index.ts', 'host', ...clientSide, 'cli', 'features/hand-in', 'features/paths'),
    packages: ['node:*', 'yaml'],
  },
  'lab-cluster/cli/change': {
    ours: lab(
      'base',
      'migrations',
      'index.ts',
      'host',
      ...clientSide,
      'cli',
      'features/cluster-commands',
      'features/change',
      'features/runner/result/result.ts',
    ),
    types: lab('features/rehearsal'),
    packages: ['node:*'],
  },
  // Its threads play the single runs of a rehearsal.
  'lab-cluster/cli/rehearsal': {
    ours: lab('base', 'migrations', 'index.ts', 'host', ...clientSide, 'cli', 'features/rehearsal'),
    packages: ['node:*'],
  },
  // It reads the flags of kube-apiserver as a static pod does.
  'lab-cluster/cli/envtest': {
    ours: lab(
      'base',
      'migrations',
      'index.ts',
      'host',
      'cli',
      'features/cluster-commands',
      'components/control-plane/load-control-plane.ts',
    ),
    packages: ['node:*'],
  },

  extension: {
    ours: [
      ...lab(
        'base/text',
        'migrations',
        'index.ts',
        ...clientSide,
        'host/protocol.ts',
        'host/node/ports/local-port.ts',
        'host/node/https/host-header.ts',
        'host/node/disk/directory-lock.ts',
        'host/node/disk/error-code.ts',
      ),
      ...lab(
        'host/browser/cluster-database.ts',
        'host/browser/web-lock.ts',
        'host/worker-start.ts',
        'features/links',
        'base/release.ts',
      ),
      ...lab('features/paths', 'features/hand-in', 'host/browser/indexed-database.ts'),
      ...lab('host/downloads', 'host/node/downloads/load-node-downloads.ts', 'host/browser/stored-text.ts'),
      'webview/home/teach/protocol.ts',
      'webview/protocol.ts',
      'webview/secrecy-table.ts',
      'webview/extension-api.ts',
      'webview/line-protocol.ts',
      'webview/lesson/protocol.ts',
      'webview/tour/protocol.ts',
      'webview/exam/protocol.ts',
      'webview/home/protocol.ts',
      'webview/home/routes.ts',
      'webview/home/review/review-protocol.ts',
      ...lab('features/hand-in/work.ts', 'features/hand-in/read-work.ts'),
      'webview/app-page/protocol.ts',
      'webview/events/protocol.ts',
      'webview/rehearsal/protocol.ts',
      'webview/manual/protocol.ts',
      ...lab('features/manual/manual-types.ts', 'features/manual/load-search.ts'),
      'package.json',
    ],
    packages: ['vscode', '@vscode/debugprotocol', '#host', 'node:*', 'yaml', 'fflate'],
  },
  'extension/web-app': {
    ours: [
      ...lab(
        'base/text',
        'migrations',
        'index.ts',
        'host/browser/web-lock.ts',
        'host/browser/indexed-database.ts',
        'features/paths',
      ),
      ...lab(
        'host/stored/record-folder.ts',
        'features/manual/manual-types.ts',
        'manifests/project/compose/compose-files.ts',
      ),
      'extension',
      'webview/home/routes.ts',
      'package.json',
      'webview/theme',
      'webview/home/protocol.ts',
      'webview/home/routes.ts',
      'webview/lesson/protocol.ts',
    ],
    types: [
      'webview/lesson/markdown.ts',
      'webview/exam/protocol.ts',
      'webview/home/protocol.ts',
      'webview/manual/protocol.ts',
    ],
    packages: [
      'vscode',
      'vscode-uri',
      '@vscode/debugprotocol',
      'lit',
      'markdown-it',
      'brotli',
      'fflate',
      '@xterm/xterm',
      '@xterm/addon-fit',
      ...['autocomplete', 'commands', 'lang-yaml', 'language', 'lint', 'state', 'view'].map(
        (name) => `@codemirror/${name}`,
      ),
      '@lezer/highlight',
    ],
  },
  // The development page applies files as the editor does.
  'webview/dev/apply-file.ts': {
    ours: lab(...clientSide),
    types: lab('index.ts', 'pictures'),
    packages: ['yaml'],
  },
  'webview/dev/apply-folder.ts': { ours: lab(...clientSide, 'host/project'), types: ['webview/dev'], packages: [] },
  'webview/dev/play-lesson.ts': { ours: lab('features/course', 'base/text'), types: ['webview/dev'], packages: [] },
  'webview/app-page': {
    ours: [...lab('base/text', 'pictures/request/connections.ts'), 'webview/theme'],
    types: lab('index.ts', 'host/protocol.ts', 'pictures'),
    packages: ['lit', 'dompurify'],
  },
  'webview/manual': {
    ours: [...lab('features/manual', 'base/text/phrases.ts'), 'webview/theme', 'webview/home/routes.ts'],
    packages: ['lit', 'markdown-it', 'highlight.js'],
  },
  webview: {
    ours: lab(
      'pictures',
      'migrations/window-layout.ts',
      'migrations/view-levels.ts',
      'explain/judge/machinery.ts',
      'explain/symptoms',
      ...['architecture', 'own-rows.ts', 'row-order.ts', 'etcd-words.ts', 'process-names.ts'].map(
        (name) => `explain/view-model/${name}`,
      ),
      'features/paths',
      'features/hand-in/class',
      'base/text/answer-links.ts',
      'features/manual/manual-types.ts',
      'base/text/database-ports.ts',
      'base/text/file-text.ts',
      'base/text/hash-text.ts',
      'base/text/manual-reference.ts',
      'base/text/phrases.ts',
      'base/text/object-actions.ts',
      'base/text/remedy.ts',
      'features/change/change-types.ts',
      'features/rehearsal/change/shared-text.ts',
      'features/exam/curricula.ts',
      'features/exam/score.ts',
      'features/exam/sitting.ts',
      'features/course/solution/solution-parts.ts',
    ),
    types: lab('index.ts', 'host/protocol.ts'),
    packages: ['lit', 'markdown-it', '@vscode/webview-ui-toolkit', 'birpc'],
  },
};
