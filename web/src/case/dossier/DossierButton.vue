<script setup lang="ts">
import { h, ref, render } from 'vue'
import { useAction } from '../../api/action'
import { save } from '../../api/client'
import { canDownload } from '../../lib/capabilities'
import { loadDossier } from './dossier'
import style from './dossier.css?inline'
import Dossier from './Dossier.vue'
import { t } from './words'

/** Saves a case as one file that any browser opens and prints, without a network or an account. */
const props = defineProps<{ caseId: string }>()
const downloading = useAction()
const withNotes = ref(false)

const download = () =>
  downloading.run(async () => {
    const dossier = await loadDossier(props.caseId, withNotes.value)
    const title = t.title(dossier.view.number)
    const page = document.implementation.createHTMLDocument(title)
    page.documentElement.lang = document.documentElement.lang
    page.head.appendChild(page.createElement('meta')).setAttribute('charset', 'utf-8')
    render(h(Dossier, { dossier }), page.body)
    const doctype = new XMLSerializer().serializeToString(page.doctype!)
    // The Content Security Policy forbids style elements even in a detached document, so add the style as text.
    const parts = [doctype, page.documentElement.outerHTML.replace('</head>', () => `<style>${style}</style></head>`)]
    render(null, page.body)
    save(new Blob(parts, { type: 'text/html' }), `${title}.html`)
  })
</script>

<template>
  <template v-if="canDownload">
    <button type="button" class="button unprinted" :disabled="downloading.busy" @click="download">
      {{ downloading.busy ? t.making : t.download }}
    </button>
    <label class="tick unprinted">
      <input v-model="withNotes" type="checkbox" />
      <span>{{ t.withNotes }}</span>
    </label>
  </template>
  <span v-else>{{ t.openInBrowser }}</span>
  <span v-if="downloading.error" class="fault" role="alert">{{ downloading.error }}</span>
</template>
