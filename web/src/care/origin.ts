import { defineAsyncComponent } from 'vue'

/** What a case was made of; its code follows that of the page. */
export const Origin = defineAsyncComponent(() => import('./Origin.vue'))
export const WatchContacts = defineAsyncComponent(() => import('./WatchContacts.vue'))
