<script setup lang="ts">
import { h, ref, render } from 'vue'
import { useAction } from '../../api/action'
import { gather } from './dossier'
import style from './dossier.css?inline'
import Dossier from './Dossier.vue'
import { t } from './words'

/** Saves a case as one file that any browser opens and prints, without a network or an account. */
const props = defineProps<{ of: string }>()
const KEPT_MS = 60_000
const making = useAction()
const withNotes = ref(false)

const save = () =>
  making.run(async () => {
    const dossier = await gather(props.of, withNotes.value)
    const title = t.title(dossier.view.number)
    const page = document.implementation.createHTMLDocument(title)
    page.documentElement.lang = document.documentElement.lang
    page.head.appendChild(page.createElement('meta')).setAttribute('charset', 'utf-8')
    render(h(Dossier, { dossier }), page.body)
    const doctype = new XMLSerializer().serializeToString(page.doctype!)
    // The client's policy allows no style element, not even in a document that is never shown.
    const parts = [doctype, page.documentElement.outerHTML.replace('</head>', () => `<style>${style}</style></head>`)]
    render(null, page.body)
    const link = document.createElement('a')
    link.href = URL.createObjectURL(new Blob(parts, { type: 'text/html' }))
    link.download = `${title}.html`
    link.click()
    setTimeout(() => URL.revokeObjectURL(link.href), KEPT_MS)
  })
</script>

<template>
  <button type="button" class="button plain unprinted" :disabled="making.busy" @click="save">{{ making.busy ? t.making : t.download }}</button>
  <label class="tick unprinted"><input v-model="withNotes" type="checkbox"><span>{{ t.withNotes }}</span></label>
  <span v-if="making.error" class="fault" role="alert">{{ making.error }}</span>
</template>
