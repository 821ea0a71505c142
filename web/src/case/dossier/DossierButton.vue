<script setup lang="ts">
import { h, render } from 'vue'
import { attempt } from '../../api/attempt'
import Dossier from './Dossier.vue'
import { gather } from './dossier'
import style from './dossier.css?inline'
import { t } from './words'

/** Saves a case as one file that any browser opens and prints, without a network or an account. */
const props = defineProps<{ of: string }>()
const KEPT_MS = 60_000
const making = attempt()

const save = () =>
  making.run(async () => {
    const dossier = await gather(props.of)
    const title = t.title(dossier.view.number)
    const holder = document.createElement('div')
    render(h(Dossier, { dossier }), holder)
    const head = `<!doctype html><html lang="${document.documentElement.lang}"><meta charset="utf-8">`
    const parts = [head, `<title>${title}</title><style>${style}</style>`, holder.innerHTML]
    render(null, holder)
    const link = document.createElement('a')
    link.href = URL.createObjectURL(new Blob(parts, { type: 'text/html' }))
    link.download = `${title}.html`
    link.click()
    setTimeout(() => URL.revokeObjectURL(link.href), KEPT_MS)
  })
</script>

<template>
  <button type="button" class="button plain unprinted" :disabled="making.busy" @click="save">{{ making.busy ? t.making : t.download }}</button>
  <span v-if="making.fault" class="fault" role="alert">{{ making.fault }}</span>
</template>
