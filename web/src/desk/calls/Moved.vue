<script setup lang="ts">
import { navigate } from '../../router/router'

/** Calls are taken on the page of the one window; bookmarks still lead here. */
navigate('/desk/window', 'replaceState')
</script>

<template>
  <div />
</template>
