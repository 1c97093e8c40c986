import type { Course } from '../../model/course.ts';
import type { Sighting } from './sighting.ts';

/** The course of a cluster after it was seen again. Returns `earlier` itself if nothing has happened. */
export function followCourse(earlier: Course | undefined, _seen: Sighting): Course {
	return earlier ?? { timeline: [] };
}
