// The colours and the classes that all pages of Home share. Each page adds its own styles.
import '../../theme/tokens.ts';
import { addStyles } from '../../theme/styles.ts';
import styles from './styles.css' with { type: 'text' };

addStyles(styles);
