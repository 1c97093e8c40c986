import type { Disposable } from 'vscode';
import { FileMarkers } from './file-markers.ts';
import { TypingWatch } from './typing-watch.ts';
import { Understood } from './understood.ts';

/** What the features for files share. Create it before them: it must know of a key before they do. */
export class EditorState {
	readonly understood = new Understood();
	readonly typing = new TypingWatch();
	readonly markers = new FileMarkers();
	readonly #owned: Disposable[] = [this.understood, this.typing, this.markers];

	/** For a feature that starts on first use, and ends with the extension. */
	own<T extends Disposable>(feature: T): T {
		this.#owned.push(feature);
		return feature;
	}

	dispose(): void {
		this.#owned.forEach(each => void each.dispose());
	}
}
