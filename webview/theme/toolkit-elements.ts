// Registers the elements of the VS Code webview toolkit, which is archived upstream. Only this file imports it.
import { provideVSCodeDesignSystem, vsCodeButton, vsCodeProgressRing, vsCodeRadio, vsCodeRadioGroup } from '@vscode/webview-ui-toolkit';

const designSystem = provideVSCodeDesignSystem().register(vsCodeButton(), vsCodeProgressRing());
// The first paint has no choices, so it does not wait for them.
requestAnimationFrame(() => setTimeout(() => designSystem.register(vsCodeRadioGroup(), vsCodeRadio())));
