import { defineAsyncComponent } from 'vue'

const load = () => import('./ActionForm.vue')

/** The form of a step, for pages that open without one: they are drawn before it has come. */
export const ActionForm = defineAsyncComponent(load)

// It follows in the background, because whoever opens a form by its key types on at once. Opening it reports a failure.
load().catch(() => {})
