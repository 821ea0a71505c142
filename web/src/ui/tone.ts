/** What a colour says: green is done, amber waits, red is late or dangerous, indigo is a care need. */
export type Tone = 'good' | 'wait' | 'late' | 'care'
