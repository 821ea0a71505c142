import { defineAsyncComponent } from 'vue'

const load = () => import('./ActionForm.vue')

/** A lazily loaded `ActionForm`, for pages that open without a form. */
export const ActionForm = defineAsyncComponent(load)

// Preload it: after a keyboard shortcut, users start typing at once. A failure is reported when the form is opened.
load().catch(() => {})
