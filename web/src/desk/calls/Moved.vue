<script setup lang="ts">
import { go } from '../../router/router'

/** Calls are taken on the page of the one window; bookmarks still lead here. */
go('/desk/window', 'replaceState')
</script>

<template>
  <div />
</template>
