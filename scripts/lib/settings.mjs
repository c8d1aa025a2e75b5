// VS Code settings for a new profile, in tests and `npm start`: no popups, updates and other features that disturb.
export const quietSettings = {
  'security.workspace.trust.enabled': false,
  'workbench.startupEditor': 'none',
  'workbench.welcomePage.walkthroughs.openOnInstall': false,
  'workbench.tips.enabled': false,
  'workbench.enableExperiments': false,
  'workbench.colorTheme': 'Dark Modern',
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  // Settings, shortcuts and running extensions open as ordinary editors.
  'workbench.editor.useModal': 'off',
  'workbench.reduceMotion': 'on',
  'window.restoreWindows': 'none',
  'window.autoDetectColorScheme': false,
  'terminal.integrated.gpuAcceleration': 'off',
  // The user of a CI machine may have no login shell.
  'terminal.integrated.defaultProfile.linux': 'bash',
  'telemetry.telemetryLevel': 'off',
  'chat.disableAIFeatures': true,
  'chat.commandCenter.enabled': false,
  'extensions.autoUpdate': false,
  'extensions.autoCheckUpdates': false,
  'extensions.ignoreRecommendations': true,
  'update.mode': 'none',
  // The search for open ports starts processes, which blocks the extension host.
  'remote.autoForwardPorts': false,
  'git.enabled': false,
  'git.openRepositoryInParentFolders': 'never',
  'npm.fetchOnlinePackageInfo': false,
  'json.schemaDownload.enable': false,
  'files.simpleDialog.enable': true,
};
