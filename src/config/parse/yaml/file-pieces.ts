import { findConfigSigns } from '../../analysis/config-signs.ts';
import { findDirectives, isWithin, listBranches } from '../embedded/directives.ts';
import type { EmbeddedText } from '../embedded/embedded-texts.ts';
import { findKinds } from '../embedded/parse-template.ts';
import { piecesOf, withPlainBreaks, type Piece } from '../pieces.ts';
import { hasAnnotations, templatesAmong } from '../template.ts';

/** The text of one document, and how to read it. */
export interface FilePiece extends Piece {
	/** `template`: it has directives. `skipped`: it is a template of a kind that is checked only when rendered. */
	readonly form: 'plain' | 'template' | 'skipped';
	/** 0 in a file of YAML. Each embedded text has its own. */
	readonly bundle: number;
	/** It can be left out, or be completed later. */
	readonly isPart: boolean;
}

/** The documents of a file, or of the texts that are embedded in it. */
export function listPieces(text: string, embedded: readonly EmbeddedText[] = []): FilePiece[] {
	if (embedded.length === 0) {
		return splitText(withPlainBreaks(text));
	}
	return embedded.flatMap((each, index) =>
		splitText(withPlainBreaks(each.text)).map(piece => ({
			...piece,
			start: each.start + piece.start,
			bundle: index + 1,
			isPart: piece.isPart || each.isPart,
		})),
	);
}

function splitText(text: string): FilePiece[] {
	const pieces = piecesOf(text);
	const templates = templatesAmong(pieces);
	const isSupported = (own: string): boolean => findConfigSigns(own).length > 0;
	const isRead = templates.size > 0 && isSupported(text) && !hasAnnotations(text);
	const branches = isRead ? listBranches(findDirectives(text), text.length) : [];
	return pieces.flatMap((piece): FilePiece[] => {
		if (!templates.has(piece) || !isRead || !isSupported(piece.text)) {
			return [{ ...piece, form: templates.has(piece) ? 'skipped' : 'plain', bundle: 0, isPart: false }];
		}
		return splitAlternatives(piece).map(each => {
			const kind = each.start + (findKinds(each.text)[0] ?? 0);
			return { ...each, form: 'template', bundle: 0, isPart: branches.some(branch => isWithin(branch, kind)) };
		});
	});
}

const headAfterDirective = /(?<=[}>][ \t]{0,20}\r?\n)( *)(?:apiVersion:.*\r?\n\1kind|kind:.*\r?\n\1apiVersion):/g;

/** The branches of a condition can each be a document, without a separator between them. */
function splitAlternatives({ start, text }: Piece): Piece[] {
	const later = findKinds(text).slice(1);
	const heads = [...text.matchAll(headAfterDirective)].filter(({ 0: head, index }) =>
		later.some(kind => isWithin({ start: index, end: index + head.length }, kind)),
	);
	const cuts = [0, ...heads.map(({ index }) => index)];
	return cuts.map((cut, index) => ({ start: start + cut, text: text.slice(cut, cuts[index + 1]) }));
}
