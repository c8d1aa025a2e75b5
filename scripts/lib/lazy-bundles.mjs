// Builds large parts of the lab into files of their own, which Node loads when they are first needed. Such a file takes
// all other modules from the program that loads it, so that their state exists only once.
import { accessSync } from 'node:fs';
import path from 'node:path';
import { root } from './paths.mjs';

const UNIX_PROGRAMS = 'unix/(archive|compress|javascript|python|servers|shell|text|tools)';
/** Each bundle has its own copy of the command tree, which has no state, so that the start does not load it. */
const COMMAND_TREE = /^lab-cluster\/(base\/text\/commands\/(?!command-error)|unix\/command-program)/;
/** Each bundle takes only the part that it uses. As a shared module, the whole package would be in the program. */
const COMPRESSOR = 'fflate/browser';

export const lazyBundles = [
  lazyBundle({
    what: 'The shell and tools of containers',
    entry: 'lab-cluster/unix/programs.ts',
    file: 'unix/programs.cjs',
    loaders: [{ source: 'lab-cluster/unix/load-programs.ts', load: 'loadPrograms', exported: 'programs' }],
    ownModules: new RegExp(`^lab-cluster/${UNIX_PROGRAMS}/`),
  }),
  lazyBundle({
    what: 'The shell parser',
    entry: 'lab-cluster/unix/shell-parser.ts',
    file: 'unix/parser.cjs',
    loaders: [{ source: 'lab-cluster/unix/load-shell-parser.ts', load: 'loadShellParser', exported: 'shellParser' }],
  }),
  lazyBundle({
    what: 'The simulated computer and its kubectl',
    entry: 'lab-cluster/features/computer/computers.ts',
    file: 'computer/computers.cjs',
    loaders: [
      { source: 'lab-cluster/features/computer/load-computer.ts', load: 'loadComputer', exported: 'computers' },
      { source: 'lab-cluster/clients/ssh/load-ssh.ts', load: 'loadSsh', exported: 'computers.runSshClient' },
      {
        source: 'lab-cluster/clients/kubectl/load-in-cluster.ts',
        load: 'loadKubectlOfPods',
        exported: 'computers.runKubectlInPod',
      },
    ],
    // Some of these are in another file, too. None of them has state.
    ownModules: new RegExp(
      `^lab-cluster/(features/computer(?!/local-clusters/)|clients/kubectl(?!/kustomize/load-)|clients/ssh|clients/go-template|features/cluster-commands|${UNIX_PROGRAMS})/|^yaml$`,
    ),
  }),
  lazyBundle({
    what: 'The image files of courses',
    entry: 'lab-cluster/components/node/generated/course-images.ts',
    file: 'node/course-images.cjs',
    loaders: [
      {
        source: 'lab-cluster/components/node/images/load-course-images.ts',
        load: 'loadCourseImages',
        exported: 'courseImageFiles',
      },
    ],
  }),
  lazyBundle({
    what: 'The stored states of lessons',
    entry: 'lab-cluster/features/course/stored-starts/generated/states.ts',
    file: 'host/stored-starts.cjs',
    loaders: [
      {
        source: 'lab-cluster/features/course/stored-starts/load-stored-states.ts',
        load: 'loadStoredStates',
        exported: 'storedStates',
      },
    ],
  }),
  lazyBundle({
    what: 'helm',
    entry: 'lab-cluster/clients/helm/helm.ts',
    file: 'helm/helm.cjs',
    loaders: [{ source: 'lab-cluster/clients/helm/load-helm.ts', load: 'loadHelm', exported: 'helm' }],
    // It shares no module, so that a program that may load it does not grow.
  }),
  lazyBundle({
    what: 'The checks of charts and overlays',
    entry: 'lab-cluster/manifests/sources/sources.ts',
    file: 'helm/sources.cjs',
    loaders: [{ source: 'lab-cluster/manifests/sources/load-sources.ts', load: 'loadSources', exported: 'sources' }],
    ownModules: /^lab-cluster\/(manifests\/sources|clients\/go-template)\//,
  }),
  lazyBundle({
    what: 'The reader of projects',
    entry: 'lab-cluster/manifests/project/project.ts',
    file: 'helm/project.cjs',
    loaders: [{ source: 'lab-cluster/manifests/project/load-project.ts', load: 'loadProject', exported: 'project' }],
    ownModules: /^lab-cluster\/(manifests\/project\/(?!.*\bload-)|base\/text\/glob)|^ignore$/,
  }),
  lazyBundle({
    what: 'The table of fields',
    entry: 'lab-cluster/manifests/fields/fields.ts',
    file: 'api/fields.cjs',
    loaders: [{ source: 'lab-cluster/manifests/fields/load-fields.ts', load: 'loadFields', exported: 'fields' }],
    ownModules: /^lab-cluster\/manifests\/fields\//,
  }),
  lazyBundle({
    what: 'The schemas of common custom kinds',
    entry: 'lab-cluster/api/known/known-kinds.ts',
    file: 'api/known-kinds.cjs',
    loaders: [
      { source: 'lab-cluster/api/known/load-known-kinds.ts', load: 'loadKnownKinds', exported: 'knownDefinitions' },
    ],
  }),
  lazyBundle({
    what: 'docker and podman',
    entry: 'lab-cluster/clients/docker/programs.ts',
    file: 'computer/docker.cjs',
    loaders: [
      { source: 'lab-cluster/clients/docker/load-docker.ts', load: 'loadDocker', exported: 'docker.createEngine' },
      {
        source: 'lab-cluster/clients/docker/load-project-builder.ts',
        load: 'loadProjectBuilder',
        exported: 'docker.buildProjectImage',
      },
    ],
    ownModules: new RegExp(
      `^lab-cluster/(clients/(docker|go-template)|${UNIX_PROGRAMS})/|^dockerfile-ast|^vscode-languageserver-`,
    ),
  }),
  lazyBundle({
    what: 'minikube and kind',
    entry: 'lab-cluster/features/computer/local-clusters/programs.ts',
    file: 'computer/local-clusters.cjs',
    loaders: [
      {
        source: 'lab-cluster/features/computer/local-clusters/load-local-clusters.ts',
        load: 'loadLocalClusters',
        exported: 'programs',
      },
    ],
    ownModules: new RegExp(
      `^lab-cluster/(features/computer|clients/(kubectl|ssh)|${UNIX_PROGRAMS})/|/addons/local-storage`,
    ),
  }),
  lazyBundle({
    what: 'The presets of minikube and kind',
    entry: 'lab-cluster/cluster/presets/local-parts.ts',
    file: 'computer/local-parts.cjs',
    loaders: [
      { source: 'lab-cluster/cluster/presets/load-local-parts.ts', load: 'loadLocalParts', exported: 'localParts' },
    ],
    ownModules: /\/(presets\/local-preset|addons\/local-storage|node\/folder-provisioner)\.ts$/,
  }),
  lazyBundle({
    what: 'The code that replaces a cluster',
    entry: 'lab-cluster/host/cluster-replacement.ts',
    file: 'computer/replacement.cjs',
    loaders: [
      {
        source: 'lab-cluster/host/load-cluster-replacement.ts',
        load: 'loadClusterReplacement',
        exported: 'ClusterReplacement',
      },
    ],
    ownModules: /^lab-cluster\/host\/cluster-replacement/,
  }),
  lazyBundle({
    what: 'What if',
    entry: 'lab-cluster/features/what-if/what-if.ts',
    file: 'host/what-if.cjs',
    loaders: [{ source: 'lab-cluster/features/what-if/load-what-if.ts', load: 'loadWhatIfs', exported: 'whatIfs' }],
    ownModules:
      /^lab-cluster\/((features\/(what-if|rehearsal|runner|forecast)|pictures)\/|clients\/kubectl\/(apply|json-merge|kubectl-words|merge-keys|three-way))/,
  }),
  lazyBundle({
    what: 'kustomize',
    entry: 'lab-cluster/clients/kubectl/kustomize/kustomize.ts',
    file: 'computer/kustomize.cjs',
    loaders: [
      {
        source: 'lab-cluster/clients/kubectl/kustomize/load-kustomize.ts',
        load: 'loadKustomize',
        exported: 'kustomize',
      },
    ],
    ownModules: /^lab-cluster\/(clients\/kubectl|unix)\//,
  }),
  lazyBundle({
    what: 'The editors and yq',
    entry: 'lab-cluster/unix/editors/programs.ts',
    file: 'unix/editors.cjs',
    loaders: [{ source: 'lab-cluster/unix/load-editors.ts', load: 'loadEditors', exported: 'editors' }],
    ownModules: new RegExp(`^lab-cluster/(unix/(editors|yq)|${UNIX_PROGRAMS})/|^yaml$`),
  }),
  lazyBundle({
    what: 'The tools of nodes',
    entry: 'lab-cluster/components/node/commands/system-tools.ts',
    file: 'node/tools.cjs',
    loaders: [
      {
        source: 'lab-cluster/components/node/commands/load-system-tools.ts',
        load: 'loadSystemTools',
        exported: 'systemTools',
      },
    ],
    ownModules:
      /^lab-cluster\/(components\/node\/commands\/(crictl|linux|systemd)|unix\/text|clients\/go-template)\/|\/configz-page\.ts$/,
  }),
  lazyBundle({
    what: 'The TOML reader',
    entry: 'lab-cluster/components/node/runtime/toml-keys.ts',
    file: 'node/toml.cjs',
    loaders: [
      {
        source: 'lab-cluster/components/node/runtime/load-toml-keys.ts',
        load: 'loadTomlKeys',
        exported: 'readTomlKeys',
      },
    ],
  }),
  lazyBundle({
    what: 'openssl',
    entry: 'lab-cluster/unix/openssl/openssl.ts',
    file: 'unix/openssl.cjs',
    loaders: [{ source: 'lab-cluster/unix/load-openssl.ts', load: 'loadOpenssl', exported: 'runOpenssl' }],
    ownModules: new RegExp(`^lab-cluster/(unix/openssl|${UNIX_PROGRAMS})/`),
  }),
  lazyBundle({
    what: 'The API of etcd',
    entry: 'lab-cluster/components/etcd-api/etcd-api.ts',
    file: 'etcd/api.cjs',
    loaders: [{ source: 'lab-cluster/components/etcd-api/load-etcd-api.ts', load: 'loadEtcdApi', exported: 'etcdApi' }],
    ownModules: new RegExp(`^lab-cluster/(components/etcd-api|${UNIX_PROGRAMS})/`),
  }),
  lazyBundle({
    what: 'kubeadm',
    entry: 'lab-cluster/components/kubeadm/programs.ts',
    file: 'kubeadm/programs.cjs',
    loaders: [{ source: 'lab-cluster/components/kubeadm/load-kubeadm.ts', load: 'loadKubeadm', exported: 'programs' }],
    // The presets also use the files that kubeadm leaves on a machine.
    ownModules:
      /^lab-cluster\/(components\/(kubeadm\/(?!pki\/|installed\/)|node\/packages\/tools\/)|unix\/tools\/text\/diff\/)/,
  }),
  lazyBundle({
    what: 'The reader of the flags of the control plane',
    entry: 'lab-cluster/components/control-plane/programs.ts',
    file: 'kubeadm/control-plane.cjs',
    loaders: [
      {
        source: 'lab-cluster/components/control-plane/load-control-plane.ts',
        load: 'loadControlPlane',
        exported: 'programs',
      },
    ],
    // Every static pod uses running/.
    ownModules: /^lab-cluster\/components\/control-plane\/(?!running\/)/,
  }),
  lazyBundle({
    what: 'The controller of Gateways',
    entry: 'lab-cluster/components/network/gateway/program.ts',
    file: 'gateway/controller.cjs',
    loaders: [
      {
        source: 'lab-cluster/components/network/gateway/load-controller.ts',
        load: 'loadGatewayController',
        exported: 'runGatewayController',
      },
    ],
    ownModules: /^lab-cluster\/(components\/network|unix\/servers)\/gateway\//,
  }),
  lazyBundle({
    what: 'The code of reviews',
    entry: 'lab-cluster/features/review/review.ts',
    file: 'host/review.cjs',
    loaders: [{ source: 'lab-cluster/features/review/load-review.ts', load: 'loadReview', exported: 'Review' }],
    ownModules: /^lab-cluster\/(features\/(exam|hand-in|review)|clients\/kubectl)\/|^yaml$/,
  }),
  lazyBundle({
    what: 'The code of mock exams',
    entry: 'lab-cluster/features/exam/exams.ts',
    file: 'host/exams.cjs',
    loaders: [{ source: 'lab-cluster/features/exam/load-exams.ts', load: 'loadExams', exported: 'exams' }],
    // Of kubectl it needs only the text of a new kubeconfig.
    ownModules: /^lab-cluster\/(features\/exam|clients\/kubectl)\/|^yaml$/,
  }),
  lazyBundle({
    what: 'The code that grades hand-ins',
    entry: 'lab-cluster/features/hand-in/replays.ts',
    file: 'host/replays.cjs',
    loaders: [{ source: 'lab-cluster/features/hand-in/load-replays.ts', load: 'loadReplays', exported: 'replays' }],
    ownModules: /^lab-cluster\/(features\/(exam|hand-in)|clients\/kubectl)\/|^yaml$/,
  }),
  lazyBundle({
    what: 'The code of rehearsals',
    entry: 'lab-cluster/features/rehearsal/rehearsal.ts',
    file: 'rehearsal/rehearsal.cjs',
    loaders: [
      { source: 'lab-cluster/features/rehearsal/load-rehearsal.ts', load: 'loadRehearsal', exported: 'rehearsal' },
    ],
    ownModules: /^lab-cluster\/(features\/(rehearsal|runner|try|change)|manifests\/project\/needs)\/(?!load-)/,
  }),
  lazyBundle({
    what: 'The check of milestones',
    entry: 'lab-cluster/features/course/milestone/run/milestones.ts',
    file: 'rehearsal/milestones.cjs',
    loaders: [
      {
        source: 'lab-cluster/features/course/milestone/load-milestones.ts',
        load: 'loadMilestones',
        exported: 'milestones',
      },
    ],
    ownModules:
      /^lab-cluster\/(features\/(course\/milestone|rehearsal|runner|try|change)|manifests\/project\/needs)\/(?!load-)/,
  }),
  lazyBundle({
    what: 'The code of kubelab try',
    entry: 'lab-cluster/features/try/try.ts',
    file: 'rehearsal/try.cjs',
    loaders: [{ source: 'lab-cluster/features/try/load-try.ts', load: 'loadTry', exported: 'trying' }],
    ownModules: /^lab-cluster\/(features\/(runner|try)|manifests\/project)\/(?!.*\bload-)/,
  }),
  lazyBundle({
    what: 'The code of kubelab try --from',
    entry: 'lab-cluster/features/change/change.ts',
    file: 'rehearsal/change.cjs',
    loaders: [{ source: 'lab-cluster/features/change/load-change.ts', load: 'loadChange', exported: 'change' }],
    ownModules: /^lab-cluster\/(features\/(change|runner|try|forecast)|manifests\/project)\/(?!.*\bload-)/,
  }),
  lazyBundle({
    what: 'The forecasts of Apply',
    entry: 'lab-cluster/features/forecast/forecasts.ts',
    file: 'host/forecasts.cjs',
    loaders: [
      { source: 'lab-cluster/features/forecast/load-forecasts.ts', load: 'loadForecasts', exported: 'forecasts' },
    ],
    ownModules:
      /^lab-cluster\/(features\/forecast\/|manifests\/validation\/field-ranges|clients\/kubectl\/(apply|json-merge|kubectl-words|manifest-names|merge-keys|three-way))/,
  }),
  lazyBundle({
    what: 'The support for folders',
    entry: 'lab-cluster/host/project/folders.ts',
    file: 'host/folders.cjs',
    loaders: [{ source: 'lab-cluster/host/project/load-folders.ts', load: 'loadFolders', exported: 'folders' }],
    ownModules:
      /^lab-cluster\/(host\/project\/|manifests\/(project\/|validation\/(picture|schema-folders)|sources\/noted-files))(?!.*\bload-)/,
  }),
  lazyBundle({
    what: 'The manifests of add-ons',
    entry: 'lab-cluster/components/network/downloads/downloads.ts',
    file: 'internet/downloads.cjs',
    loaders: [
      {
        source: 'lab-cluster/components/network/downloads/load-downloads.ts',
        load: 'loadDownloads',
        exported: 'downloads',
      },
    ],
    ownModules: /^lab-cluster\/(components\/network\/(downloads|generated)|unix\/(archive|compress))\//,
  }),
  lazyBundle({
    what: 'The code of downloads',
    entry: 'lab-cluster/host/node/downloads/node-downloads.ts',
    file: 'host/downloads.cjs',
    loaders: [
      {
        source: 'lab-cluster/host/node/downloads/load-node-downloads.ts',
        load: 'loadNodeDownloads',
        exported: 'nodeDownloads',
      },
    ],
  }),
  lazyBundle({
    what: 'The code of WebSockets',
    entry: 'lab-cluster/host/node/https/streams/websocket-frames.ts',
    file: 'host/websocket.cjs',
    loaders: [
      {
        source: 'lab-cluster/host/node/https/streams/load-websocket-frames.ts',
        load: 'loadWebSocketFrames',
        exported: 'webSocketFrames',
      },
    ],
  }),
  lazyBundle({
    what: 'gRPC',
    entry: 'lab-cluster/host/node/grpc/ports.ts',
    file: 'serve/grpc.cjs',
    loaders: [{ source: 'lab-cluster/host/node/grpc/load-ports.ts', load: 'loadEtcdPorts', exported: 'EtcdPorts' }],
    // gRPC loads it only for its own statistics, which are switched off.
    external: ['@grpc/proto-loader'],
    isOnlyForCommand: true,
  }),
  lazyBundle({
    what: 'The commands of kubelab',
    entry: 'lab-cluster/cli/other-commands.ts',
    file: 'serve/commands.cjs',
    loaders: [{ source: 'lab-cluster/cli/load-other-commands.ts', load: 'loadOtherCommands', exported: 'commands' }],
    ownModules:
      /^lab-cluster\/(cli|host|features\/(links|hand-in|change\/report)|unix\/compress|pictures\/(paint|layout|svg-file)|manifests\/(sources\/git|project\/project-(picture|notes)|validation\/picture))\b(?!.*\/load-)|^node:|^package.json$/,
    isOnlyForCommand: true,
  }),
  lazyBundle({
    what: 'The reader of image files',
    entry: 'lab-cluster/components/node/images/image-file.ts',
    file: 'extension/image-reader.cjs',
    loaders: [{ source: 'extension/lab/load-image-reader.ts', load: 'loadImageReader', exported: 'readImageText' }],
  }),
  lazyBundle({
    what: 'The support for charts and overlays',
    entry: 'extension/sources/source-editor.ts',
    file: 'extension/source-editor.cjs',
    loaders: [
      { source: 'extension/sources/load-source-editor.ts', load: 'loadSourceEditor', exported: 'SourceEditor' },
    ],
    ownModules: /^(extension\/sources|lab-cluster\/(api|manifests\/application))\//,
  }),
  lazyBundle({
    what: 'The checks of charts and overlays',
    entry: 'extension/sources/worker/source-server.ts',
    file: 'extension/source-server.cjs',
    loaders: [
      {
        source: 'extension/sources/worker/load-source-server.ts',
        load: 'loadSourceServer',
        exported: 'createSourceHandlers',
      },
    ],
    ownModules: /^extension\/(sources|kube)\/|^lab-cluster\/(manifests\/project\/(?!values\/)|base\/text\/glob)/,
  }),
  lazyBundle({
    what: 'The code that renames and rewrites manifests',
    entry: 'extension/editor/refactor/refactor-server.ts',
    file: 'extension/refactor-server.cjs',
    loaders: [
      {
        source: 'extension/editor/refactor/load-refactor-server.ts',
        load: 'loadRefactorServer',
        exported: 'createRefactorHandlers',
      },
    ],
    ownModules:
      /^extension\/editor\/refactor\/|^lab-cluster\/manifests\/validation\/(references|saving)\/|\/(as-manifest|typed-object)\.ts$/,
  }),
  lazyBundle({
    what: 'The support for rehearsals',
    entry: 'extension/rehearsal/rehearsals.ts',
    file: 'extension/rehearsals.cjs',
    loaders: [{ source: 'extension/rehearsal/load-rehearsals.ts', load: 'loadRehearsals', exported: 'Rehearsals' }],
    ownModules:
      /^(?!extension\/|#host)|^extension\/(rehearsal\/|lessons\/page-panel|sources\/file-names|window\/registry)/,
  }),
  lazyBundle({
    what: 'The layout of the tour and the course',
    entry: 'extension/layout/editor-layout.ts',
    file: 'extension/layout.cjs',
    loaders: [{ source: 'extension/layout/load-layout.ts', load: 'loadLayout', exported: 'EditorLayout' }],
    ownModules: /^extension\/layout\//,
  }),
  lazyBundle({
    what: 'The support for links',
    entry: 'extension/links/links.ts',
    file: 'extension/links.cjs',
    loaders: [{ source: 'extension/links/load-links.ts', load: 'loadLinks', exported: 'Links' }],
    ownModules: /^(?!extension\/|#host)|^extension\/(links\/|lessons\/(learner|folder)-files)/,
  }),
  lazyBundle({
    what: 'The support for downloads',
    entry: 'extension/downloads/editor-downloads.ts',
    file: 'extension/downloads.cjs',
    loaders: [
      {
        source: 'extension/downloads/load-editor-downloads.ts',
        load: 'loadEditorDownloads',
        exported: 'EditorDownloads',
      },
    ],
    ownModules: /^(?!extension\/|#host)|^extension\/downloads\//,
  }),
  lazyBundle({
    what: 'The dialog for a dropped download',
    entry: 'extension/web-app/dialogs/file-drop.ts',
    file: 'extension/file-drop.cjs',
    loaders: [{ source: 'extension/web-app/dialogs/load-file-drop.ts', load: 'loadFileDrop', exported: 'askForFile' }],
    ownModules: /^extension\/web-app\/dialogs\/file-drop/,
  }),
  lazyBundle({
    what: 'The search',
    entry: 'lab-cluster/features/manual/help.ts',
    file: 'host/search.cjs',
    loaders: [
      { source: 'lab-cluster/features/manual/load-help.ts', load: 'loadHelp', exported: 'help' },
      { source: 'lab-cluster/features/manual/load-search.ts', load: 'loadSearch', exported: 'help.prepareSearch' },
    ],
  }),
  lazyBundle({
    what: 'The reader of zip archives',
    entry: 'lab-cluster/features/hand-in/class/zip-entries.ts',
    file: 'host/zip.cjs',
    loaders: [
      {
        source: 'lab-cluster/features/hand-in/class/load-zip-entries.ts',
        load: 'loadZipEntries',
        exported: 'zipEntries',
      },
    ],
  }),
  lazyBundle({
    what: 'The describer of objects',
    entry: 'lab-cluster/clients/kubectl/describe/describe.ts',
    file: 'extension/describer.cjs',
    loaders: [{ source: 'extension/kube/load-describer.ts', load: 'loadDescriber', exported: 'describeObject' }],
  }),
];

/** In browsers, the extension loads only these on first use, and contains its other parts. */
export const lazyInBrowsers = lazyBundles.filter(({ file }) =>
  ['extension/downloads.cjs', 'extension/file-drop.cjs', 'host/search.cjs', 'host/zip.cjs'].includes(file),
);

/** The cluster view gets this script from the extension when the first box opens. */
export const boxesOfView = lazyBundle({
  entry: 'webview/inside/box-code.ts',
  file: 'webview/boxes.js',
  loaders: [{ source: 'webview/inside/load-box-code.ts', load: 'loadBoxCode' }],
  ownModules: /^webview\/(film\/|inside\/(?!open-))|^lab-cluster\/(base|pictures\/(film|inside|request))\//,
  exportsTo: 'document.currentScript.bundle',
});

/**
 * `options` build the file, which exports a function that gets the shared modules. Without `ownModules`, it shares
 * none. `loader` is a plugin for the programs that load it. `browserLoader` is one for the extension in browsers, which
 * must await the part. `viewLoader` is one for a webview, and `rareLoader` one for a program that seldom needs it.
 */
function lazyBundle(part) {
  const {
    entry,
    file,
    loaders,
    ownModules,
    external = [],
    isOnlyForCommand = false,
    exportsTo = 'module.exports',
  } = part;
  // Without its loader, a part would silently be built into every program.
  for (const { source } of loaders) accessSync(path.join(root, source));
  /** Known when the file is built: paths, and names of packages. */
  const shared = new Set();
  const sharedModules = {
    name: 'shared-modules',
    setup(build) {
      build.onStart(() => shared.clear());
      build.onResolve({ filter: /./ }, ({ path: name, resolveDir, kind }) => {
        const module = name.startsWith('.')
          ? path.relative(root, path.join(resolveDir, name)).replaceAll(path.sep, '/')
          : name;
        if (
          kind === 'entry-point' ||
          ownModules.test(module) ||
          COMMAND_TREE.test(module) ||
          module === COMPRESSOR ||
          module.includes('node_modules/')
        )
          return undefined;
        shared.add(module);
        return { path: module, namespace: 'shared' };
      });
      build.onLoad({ filter: /./, namespace: 'shared' }, (module) => ({
        contents: `module.exports = shared[${JSON.stringify(module.path)}];`,
      }));
    },
  };
  const loaderWith = (codeOf) => ({
    name: `loads ${file}`,
    setup(build) {
      build.onResolve({ filter: /\.cjs$/ }, ({ path: name }) =>
        name === `../${file}` ? { path: name, external: true } : undefined,
      );
      build.onLoad({ filter: /[\\/]load-[\w-]+\.ts$/ }, ({ path: name }) => {
        const names = loaders.find(({ source }) => path.join(root, source) === name);
        return (
          names && {
            contents: codeOf(
              part,
              names,
              [...shared].sort((a, b) => (a < b ? -1 : 1)),
            ),
            resolveDir: path.dirname(name),
          }
        );
      });
    },
  });
  const options = {
    banner: { js: `${exportsTo} = (shared) => { const module = { exports: {} };` },
    footer: { js: 'return module.exports; };' },
    // The plugin costs a call into Node for each import.
    plugins: ownModules === undefined ? [] : [sharedModules],
    external,
  };
  const plugins = {
    loader: loaderWith(loaderCode),
    browserLoader: loaderWith(browserLoaderCode),
    viewLoader: loaderWith(viewLoaderCode),
    rareLoader: loaderWith(rareLoaderCode),
  };
  return { entry, file, options, loaders, ...plugins, shared, shipped: !isOnlyForCommand };
}

function fromRoot(module) {
  return module.includes('/') && !module.startsWith('lit/') ? path.join(root, module) : module;
}

function sharingCode(modules) {
  const imports = modules.map((module, i) => `import * as module${i} from ${JSON.stringify(fromRoot(module))};`);
  const entries = modules.map((module, i) => `${JSON.stringify(module)}: module${i}`);
  return { imports: imports.join('\n'), shared: `{ ${entries.join(', ')} }` };
}

function browserLoaderCode({ file }, names, modules) {
  const { imports, shared } = sharingCode(modules);
  return `${imports}
import { host } from '#host';
export async function ${names.load}() {
  return (await host.loadBundle('dist/${file}'))(${shared}).${names.exported};
}`;
}

/**
 * A webview runs only scripts with its nonce. With static imports, the shared modules would run before its first paint.
 */
function viewLoaderCode({ file }, names, modules) {
  const entries = modules.map(
    (module) => `${JSON.stringify(module)}: await import(${JSON.stringify(fromRoot(module))})`,
  );
  return `export async function ${names.load}(readScript) {
  const script = document.createElement('script');
  script.nonce = document.querySelector('script[nonce]').nonce;
  script.textContent = await readScript();
  document.head.appendChild(script).remove();
  if (script.bundle === undefined) throw new Error('dist/${file} is damaged.');
  return script.bundle({ ${entries.join(', ')} });
}`;
}

function rareLoaderCode(part, names, modules) {
  const entries = modules.map((module) => `${JSON.stringify(module)}: require(${JSON.stringify(fromRoot(module))})`);
  return requiringCode(part, names, { imports: '', shared: `{ ${entries.join(', ')} }` });
}

function loaderCode(part, names, modules) {
  return requiringCode(part, names, sharingCode(modules));
}

function requiringCode({ what, file }, names, { imports, shared }) {
  return `${imports}
let loaded;
export function ${names.load}() {
  if (loaded === undefined) {
    let load;
    try {
      load = require('../${file}');
    } catch (error) {
      throw new Error('${what} cannot be loaded. Install kubelab again. ' + error.message);
    }
    loaded = load(${shared}).${names.exported};
  }
  return loaded;
}`;
}
